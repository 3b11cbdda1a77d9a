package io.mobula.workflow.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.run.exec.CapturedFiles;
import io.mobula.run.exec.NamedParts;
import io.mobula.run.reads.SavedWork;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WorkFactsTest {
    private record Project(Map<String, String> now, Map<String, String> earlier) implements CapturedFiles {
        @Override
        public Map<String, String> fileVersions(Mobula mobula) {
            return now;
        }

        @Override
        public Optional<Map<String, String>> earlierFileVersions() {
            return Optional.of(earlier);
        }

        @Override
        public Object withoutFiles() {
            return "python3";
        }
    }

    private record Work(Project project) implements NamedParts, Serializable {
        @Override
        public Map<String, @Nullable Object> parts() {
            return Map.of("the interpreter", project);
        }
    }

    @Test
    void filesThatAnEarlierReleaseHasStoredAreComparedInItsForm() {
        Map<String, String> stored = Map.of("fit.py", "bytes 1", "README.md", "bytes 1");
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            SavedWork saved = facts(mobula, stored, stored).toSave();
            WorkFacts otherReadme =
                    facts(mobula, Map.of("fit.py", "code 1"), Map.of("fit.py", "bytes 1", "README.md", "bytes 2"));
            WorkFacts otherCode =
                    facts(mobula, Map.of("fit.py", "code 2"), Map.of("fit.py", "bytes 2", "README.md", "bytes 1"));

            assertEquals(saved, otherReadme.after(Optional.of(saved)).toSave());
            assertEquals(
                    List.of("fit.py has changed"),
                    otherCode.after(Optional.of(saved)).differencesFrom(saved));
        }
    }

    private static WorkFacts facts(Mobula mobula, Map<String, String> now, Map<String, String> earlier) {
        return WorkFacts.of(mobula, new Work(new Project(now, earlier)), Runnable.class);
    }
}
