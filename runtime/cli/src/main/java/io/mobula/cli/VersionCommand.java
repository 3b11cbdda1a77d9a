package io.mobula.cli;

import io.mobula.release.ThisRelease;
import picocli.CommandLine.Command;

@Command(name = "version", description = "Print the versions of Mobula and Java.")
final class VersionCommand extends Subcommand implements Runnable {
    @Override
    public void run() {
        console.line("mobula %s, Java %s, %s %s"
                .formatted(
                        ThisRelease.name(),
                        System.getProperty("java.version"),
                        System.getProperty("os.name"),
                        System.getProperty("os.arch")));
    }
}
