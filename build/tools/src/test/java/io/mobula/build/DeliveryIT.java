package io.mobula.build;

import static io.mobula.build.Outside.CHECKOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Tests Mobula as users receive it: as an archive, as a wheel, and as artifacts in a Maven repository. */
@EnabledIfSystemProperty(named = "tests.delivery", matches = "true", disabledReason = "run: mobula verify --delivery")
@Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = ThreadMode.SEPARATE_THREAD)
class DeliveryIT {
    private static final String XGBOOST = "<dependency><groupId>ml.dmlc</groupId>"
            + "<artifactId>xgboost4j_2.13</artifactId><version>2.1.4</version></dependency>";

    private static Path delivered;

    private Outside outside;

    @BeforeAll
    @Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = ThreadMode.SEPARATE_THREAD)
    static void packAndInstall() throws IOException {
        IO.println("Making the archive, and installing the artifacts ...");
        delivered = Outside.create().folder();
        String archive = CHECKOUT.mobula("package", delivered).output();
        Files.createDirectory(delivered.resolve("archive"));
        Outside.run(Command.of("tar", "-xzf", archive, "-C", delivered.resolve("archive"), "--strip-components", 1));
        Outside.run(CHECKOUT.mobula("install", repository()));
    }

    @BeforeEach
    void goOutside(TestInfo test) throws IOException {
        IO.println("Testing that " + test.getDisplayName());
        outside = Outside.create();
    }

    @AfterEach
    void stopCluster() throws IOException {
        outside.close();
    }

    @Test
    void theArchiveListsItsLicencesAndRunsTheDemo() throws IOException {
        String licences = Files.readString(delivered.resolve("archive/LICENCES.txt"));
        for (String library : List.of("pekko-actor", "esotericsoftware:kryo", "(MIT) react "))
            assertTrue(licences.contains(library), library);
        outside.run(unpacked(), "demo", "--small");
    }

    @Test
    void theWheelListsTheSameLicencesAndRunsTheFirstPythonProgram() throws IOException {
        Path folder = outside.folder();
        Path pip = PythonEnvironment.programs(CHECKOUT, List.of("tools")).resolve("pip");
        outside.run(pip, "wheel", "--quiet", "--wheel-dir", folder, CHECKOUT.root());
        Path wheel = Folders.list(folder, "mobula-*.whl").getFirst();
        try (var files = new ZipFile(wheel.toFile())) {
            Files.copy(files.getInputStream(files.getEntry("mobula/_dist/LICENCES.txt")), folder.resolve("licences"));
        }
        assertEquals(-1, Files.mismatch(delivered.resolve("archive/LICENCES.txt"), folder.resolve("licences")));

        Path programs = folder.resolve("venv/bin");
        outside.run("python3", "-m", "venv", "venv");
        Outside.run(PythonEnvironment.pipInstall(programs.getParent(), wheel));
        Path letters = write(
                "letters/letters.py", examples("python-client.md", "python").getFirst());
        Command program = outside.command(programs.resolve("python"), "letters.py");
        List<String> said = Outside.run(program.in(letters.getParent()).firstOnPath(programs));
        assertTrue(said.contains("letters-1 counted 8 letters"), said::toString);
        outside.run(programs.resolve("mobula"), "cluster", "down");
    }

    @Test
    void theArtifactsAreInstalledWithSourcesAndJavadoc() throws IOException {
        for (String library : List.of(
                "api", "workflow", "triggers", "workflow-files", "workflow-ml", "tune", "train", "serve", "python"))
            for (String ending : List.of("-sources.jar", "-javadoc.jar"))
                assertTrue(isInstalled(library, ending), library + ending);
        for (String artifact : List.of("ml", "runtime", "bom")) assertTrue(isInstalled(artifact, ".pom"), artifact);
        for (String artifact : List.of("examples", "benchmarks", "build-tools"))
            assertFalse(isInstalled(artifact, ""), artifact);
    }

    /** XGBoost4J is the first dependency, so that Maven would choose its older Scala library without the BOM. */
    @Test
    void theProjectOfTheManualRunsAloneAndOnACluster() throws IOException {
        write("pom.xml", pom().replace("\n<dependencies>", "\n<dependencies>" + XGBOOST));
        assertTrue(Files.readString(outside.folder().resolve("pom.xml")).contains(XGBOOST));
        write("src/main/java/shop/Forecast.java", """
                package shop;

                public class Forecast {
                    public static void main(String[] arguments) {
                        try (var mobula = io.mobula.api.Mobula.connect()) {
                            System.out.println(mobula.submit(() -> "Scala " + scala.util.Properties.versionNumberString()
                                    + " beside " + ml.dmlc.xgboost4j.LabeledPoint.class.getSimpleName()).get());
                        }
                    }
                }
                """);
        maven("package");

        String scala = Xml.text(CHECKOUT.resolve("build/bom/pom.xml"), "//version.scala-library");
        String expected = "Scala " + scala + " beside LabeledPoint";
        String jar = "target/forecast-1.0.jar";
        List<String> alone = outside.run(Checkout.JAVA, CHECKOUT.jvmFlags(), "-jar", jar);
        assertTrue(alone.contains(expected), alone::toString);
        outside.run(unpacked(), "cluster", "up", "--nodes", 1);
        List<String> submitted = outside.run(unpacked(), "submit", jar);
        assertTrue(submitted.stream().anyMatch(line -> line.contains(expected)), submitted::toString);
    }

    @Test
    void checkpointsWorkWithoutTheRuntime() throws IOException {
        write("pom.xml", pom().replace("mobula-runtime", "mobula-api"));
        maven("org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath", "-Dmdep.outputFile=jars");
        write("Reader.java", """
                record Weights(float[] values) {}

                void main() throws Exception {
                    var format = io.mobula.train.checkpoint.CheckpointFormat.standard();
                    IO.println(format.read(Weights.class, format.write(new Weights(new float[] {42}))).values()[0]);
                }
                """);
        String jars = Files.readString(outside.folder().resolve("jars"));
        List<String> said = outside.run(Checkout.JAVA, "-cp", jars, "Reader.java");
        assertTrue(said.contains("42.0"), said::toString);
    }

    private static Path unpacked() {
        return delivered.resolve("archive/mobula");
    }

    /** Maven installs into an empty repository, and reads libraries that it has already downloaded from the user's. */
    private static List<String> repository() {
        return List.of(
                "-Dmaven.repo.local=" + delivered.resolve("repository"),
                "-Dmaven.repo.local.tail=" + Path.of(System.getProperty("user.home"), ".m2/repository"));
    }

    private static boolean isInstalled(String artifact, String ending) throws IOException {
        return Folders.walk(delivered.resolve("repository/io/mobula/mobula-" + artifact)).stream()
                .anyMatch(file -> file.toString().endsWith(ending));
    }

    /** A POM that consists of the first two XML examples of the manual. */
    private static String pom() throws IOException {
        List<String> blocks = examples("maven.md", "xml");
        return "<project><modelVersion>4.0.0</modelVersion>"
                + "<groupId>shop</groupId><artifactId>forecast</artifactId><version>1.0</version>\n"
                + blocks.get(0).replace("</plugins>", blocks.get(1) + "</plugins>")
                + "</project>";
    }

    private static List<String> examples(String page, String language) throws IOException {
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```")
                .matcher(Files.readString(CHECKOUT.resolve("docs/" + page)))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    private void maven(String... goal) {
        Path pom = outside.folder().resolve("pom.xml");
        outside.run(CHECKOUT.resolve("mvnw"), "-B", "-q", "-f", pom, repository(), List.of(goal));
    }

    private Path write(String path, String text) throws IOException {
        Path file = outside.folder().resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
