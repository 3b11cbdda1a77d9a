package io.mobula.submit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.access.Confinement;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.SecretMask;
import io.mobula.call.ProjectTokens;
import io.mobula.call.Token;
import io.mobula.code.ClassVersion;
import io.mobula.code.Manifest;
import io.mobula.credential.JobToken;
import io.mobula.submit.message.Submission;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobAccessTest {
    private static final String TOKEN = "the-token-of-the-cluster";

    @TempDir
    private Path folder;

    @Test
    void aJobOfTheDefaultProjectGetsOnlyItsKey() throws IOException {
        var job = new JobFolder(folder.resolve("job"));
        job.create();
        var program = new Submission.Program("Main", List.of(), Map.of());
        var submission =
                new Submission("app", program, new Manifest(List.of()), ClassVersion.NONE, OptionalLong.empty());
        Map<String, String> variables = new JobAccess(Map.of(), new Confinement(TOKEN, Map.of()), SecretMask.NONE)
                .grant(job, submission, List.of())
                .variables();

        assertEquals(Set.of("MOBULA_JOB_TOKEN"), variables.keySet());
        assertEquals(
                ProjectTokens.key(Token.of(TOKEN), ProjectName.DEFAULT),
                JobToken.redeem(variables.getOrDefault("MOBULA_JOB_TOKEN", "")));
    }
}
