package io.mobula.submit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.access.Confinement;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.SecretMask;
import io.mobula.call.ProjectTokens;
import io.mobula.call.Token;
import io.mobula.code.ClassVersion;
import io.mobula.code.Manifest;
import io.mobula.credential.JobToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobAccessTest {
    private static final String TOKEN = "the-token-of-the-cluster";

    @TempDir
    private Path folder;

    private boolean confinesDefault;

    private Map<String, String> variablesOfJarWith(String entry) throws IOException {
        Path jar = folder.resolve("app.jar");
        try (var zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.putNextEntry(new ZipEntry(entry));
        }
        var job = new JobFolder(folder.resolve("job"));
        job.create();
        var program = new Submission.Program("Main", List.of(), Map.of());
        var submission =
                new Submission("app", program, new Manifest(List.of()), ClassVersion.NONE, OptionalLong.empty());
        Path tokenFile = Files.writeString(folder.resolve("cluster.secret"), TOKEN);
        return new JobAccess(
                        Map.of(), new Confinement(TOKEN, Map.of(), () -> confinesDefault), tokenFile, SecretMask.NONE)
                .grant(job, submission, List.of(jar))
                .variables();
    }

    @Test
    void aProgramOnTheNodesRuntimeFindsItsTokenInBothVariables() throws IOException {
        Map<String, String> variables = variablesOfJarWith("Main.class");

        assertEquals(variables.get("MOBULA_JOB_TOKEN"), variables.get("MOBULA_TOKEN"));
        assertEquals(TOKEN, JobToken.redeem(variables.getOrDefault("MOBULA_TOKEN", "")));
        assertFalse(variables.toString().contains(TOKEN));
    }

    @Test
    void aProgramWithItsOwnRuntimeFindsATokenFileWhereEarlierReleasesLook() throws IOException {
        Map<String, String> variables = variablesOfJarWith("io/mobula/driver/ConnectTarget.class");

        assertFalse(variables.containsKey("MOBULA_TOKEN"));
        assertEquals(TOKEN, Files.readString(Path.of(variables.getOrDefault("MOBULA_DIR", ""), "token")));
    }

    @Test
    void aConfinedJobOfTheDefaultProjectGetsOnlyItsKey() throws IOException {
        confinesDefault = true;
        String redeemed = JobToken.redeem(variablesOfJarWith("Main.class").getOrDefault("MOBULA_TOKEN", ""));
        assertEquals(ProjectTokens.key(Token.of(TOKEN), ProjectName.DEFAULT), redeemed);
    }
}
