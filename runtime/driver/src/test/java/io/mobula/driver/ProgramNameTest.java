package io.mobula.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramNameTest {
    @ParameterizedTest
    @CsvSource({
        "sun.java.command, com.acme.Train --epochs 5, Train",
        "sun.java.command, /opt/apps/train-1.2.jar --epochs 5, train-1.2.jar",
        "sun.java.command, com.acme.app/com.acme.Train, Train",
        "sun.java.command, jdk.jshell.execution.RemoteExecutionControl 4711, jshell",
        "sun.java.command, io.mobula.cli.Main apply pipelines, mobula apply",
        "sun.java.command, io.mobula.cli.Main --project sales runs, mobula",
        "sun.java.command, '', driver",
        "jdk.launcher.sourcefile, /home/ann/work/First.java, First",
        "jdk.launcher.sourcefile, tools/train, train",
        "io.mobula.program.name, words.py, words.py",
        "mobula.job.name, nightly, nightly"
    })
    void aProgramIsCalledWhatItsAuthorCallsIt(String property, String value, String name) {
        var jvm = new Properties();
        jvm.setProperty("sun.java.command", "jdk.compiler/com.sun.tools.javac.launcher.SourceLauncher x");
        jvm.setProperty(property, value);
        assertEquals(name, ProgramName.of(jvm));
    }
}
