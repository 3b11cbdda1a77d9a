package io.mobula.architecture;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import io.mobula.api.Retry;
import io.mobula.api.error.CodedException;
import io.mobula.api.spi.AtomicFile;
import io.mobula.api.spi.rule.RetryRule;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rules that the runtime and the libraries share are written once (ADR 64). */
class OneOfEachTest {
    private static final String LIBRARIES = "io\\.mobula\\.(run|workflow|trigger|notification|tune|train|serve)\\..*";

    private static final List<String> WORDS = List.of("factor", "jitter", "tools/jackson", "ATOMIC_MOVE");

    private static final JavaClasses ALL = ArchConfiguration.withThreadLocalScope(settings -> {
        settings.setResolveMissingDependenciesFromClassPath(false); // the rules need only names
        return new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(location -> !location.contains("-tests.jar"))
                .withImportOption(OneOfEachTest::mayConcernARule)
                .importPackages("io.mobula");
    });

    /** Leaves out most classes, because importing them is slow. */
    private static boolean mayConcernARule(Location file) {
        if (!file.contains(".class")) return true; // a folder or a jar
        if (file.contains("Exception.class")) return true;
        try (InputStream in = file.asURI().toURL().openStream()) {
            String content = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            return WORDS.stream().anyMatch(content::contains);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Test
    void thePublicExceptionsOfTheLibrariesHaveCodes() {
        classes()
                .that()
                .haveNameMatching(LIBRARIES)
                .and()
                .arePublic()
                .and()
                .haveSimpleNameEndingWith("Exception")
                .and()
                .areNotAssignableTo(IllegalArgumentException.class)
                .and()
                .areNotAssignableTo(IOException.class)
                .should()
                .beAssignableTo(CodedException.class)
                .check(ALL);
    }

    @Test
    void onlyTheRetryRuleComputesPauses() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(Retry.class, RetryRule.class)
                .and()
                .haveNameNotMatching(".*\\.(PolicyReader|SpecWriter)") // they only copy the options
                .should()
                .accessTargetWhere(target(nameMatching("factor|jitter"))
                        .and(targetOwner(belongToAnyOf(Retry.class, RetryRule.class))))
                .check(ALL);
    }

    @Test
    void onlyTheJsonBinderReadsTheTypesOfUsers() {
        noClasses()
                .that()
                .haveNameMatching(LIBRARIES)
                .and()
                .haveNameNotMatching(
                        ".*[.](cli[.].*|Data|JsonShapes|JsonText|ProducerFile|WorkflowCommand)") // plain values, or our
                // own types
                .should()
                .accessTargetWhere(target(nameMatching("readValues?|readerFor|convertValue|treeToValue|withCoercion.*"))
                        .and(targetOwner(resideInAPackage("tools.jackson.."))))
                .check(ALL);
    }

    @Test
    void onlyAtomicFileReplacesFilesInOneStep() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(AtomicFile.class)
                .should()
                .accessField(StandardCopyOption.class, "ATOMIC_MOVE")
                .check(ALL);
    }
}
