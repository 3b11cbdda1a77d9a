package io.mobula.cli;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Only the help of {@code mobula run}. The script {@code mobula} starts the program itself, which saves a JVM. */
@Command(
        name = "run",
        customSynopsis = "mobula run [-cp PATH] [JVM OPTION...] APP [ARGUMENT...]",
        description = {
            "Run a program on this machine, with Mobula's libraries and a fast start.",
            "",
            "Works like `java`, and returns the exit code of the program. Its tasks run on the cluster that MOBULA_ADDRESS names or that `cluster up --hosts` has started, or else in its own JVM. A source file is compiled only when it has changed."
        },
        footer = {
            "",
            "Examples:",
            "  mobula run First.java",
            "  mobula run -Xmx4g app.jar --epochs 3",
            "  mobula run -cp 'target/classes:lib/*' com.acme.Main"
        })
@SuppressWarnings("UnusedVariable") // picocli describes the fields.
final class RunCommand extends Subcommand implements Runnable {
    @Option(
            names = {"-cp", "--class-path"},
            paramLabel = "PATH",
            description = "More jars and folders, separated by colons. They win over Mobula's libraries.")
    private String classPath = "";

    @Option(names = "--project", paramLabel = "NAME", description = "Project of the program. Default: MOBULA_PROJECT.")
    private String project = "";

    @Parameters(index = "0", paramLabel = "APP", description = "A jar, a .java file, or the name of a class.")
    private String app = "";

    @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = "The arguments of the program.")
    private List<String> arguments = List.of();

    @Override
    public void run() {
        throw misused("`run` must be the first argument of the script `mobula`.");
    }
}
