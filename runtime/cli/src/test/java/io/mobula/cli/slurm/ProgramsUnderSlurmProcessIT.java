package io.mobula.cli.slurm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The machines of the lab share their homes, and have neither uv nor a package index. */
@Timeout(600)
class ProgramsUnderSlurmProcessIT {
    private static final String JAVA = """
            void main() {
                try (var mobula = io.mobula.api.Mobula.connect()) {
                    for (String node : mobula.cluster().nodes().stream().map(one -> one.name()).toList())
                        mobula.task().onNode(node).submit(() -> {
                            Files.copy(Path.of("data/in"), Path.of("results", "java-" + node));
                        }).get();
                }
            }
            """;

    private static final String PYTHON = """
            import pathlib, socket, mobula, millstone

            @mobula.remote(num_cpus=1)
            class Miller:
                def grind(self):
                    flour = millstone.grind(pathlib.Path("data/in").read_text())
                    pathlib.Path("results", "python-" + socket.gethostname()).write_text(flour)

            millers = [Miller.remote(), Miller.remote()]
            mobula.get([miller.grind.remote() for miller in millers])
            """;

    @Test
    void programsUseTheirFilesAndPackagesOnEachMachine() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "Slurm needs root");
        assumeTrue(Files.exists(Path.of("/usr/sbin/slurmctld")), "Install slurmctld, slurmd, slurm-client and munge");
        assumeTrue(System.getProperty("tests.product") != null, "Name the product's jars with -Dtests.product");
        try (var lab = new SlurmLab()) {
            var ann = lab.new User("ann");
            ann.run("mkdir -p mill/data mill/results; cd mill; echo data >.gitignore; echo grain >data/in");
            ann.write("mill/Copy.java", JAVA);
            ann.write("mill/grind.py", PYTHON);
            ann.write("mill/requirements.txt", "millstone==1.0");

            String packages = ann.run("python3 -m venv --without-pip venv; echo $HOME/venv/lib/*/site-packages");
            lab.copy(folderOfPackage("cloudpickle"), packages);
            ann.write(packages + "/millstone.py", "grind = str.upper");
            ann.write(packages + "/mobula.pth", "/run/lab/product/ml-lib/python/src/main/python");

            String both = "mobula run Copy.java && ~/venv/bin/python grind.py";
            ann.await(ann.submit("--nodes=2", "cd mill; mobula slurm sh -c '" + both + "'; echo exit $?"), "exit 0");
            assertEquals(
                    List.of("grain", "grain", "GRAIN", "GRAIN"),
                    ann.run("cat mill/results/*").lines().toList());
        }
    }

    private static Path folderOfPackage(String name) throws Exception {
        Process python = new ProcessBuilder("python3", "-c", "import %s as one; print(one.__path__[0])".formatted(name))
                .redirectErrorStream(true)
                .start();
        String output = python.inputReader().readAllAsString().strip();
        assertEquals(0, python.waitFor(), output);
        return Path.of(output);
    }
}
