package io.mobula.cli;

import io.mobula.api.spi.ProjectName;
import io.mobula.system.CommandFailed;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Adds {@code --project} to the options that choose a cluster. */
final class ProjectTargetOption extends TargetOption {
    @Option(
            names = "--project",
            paramLabel = "NAME",
            converter = NameConverter.class,
            description =
                    "Project to work in. Default: MOBULA_PROJECT, else the token's only project, else default. Without one, lists of jobs and their work show all projects.")
    private Optional<ProjectName> project = Optional.empty();

    static final class NameConverter implements ITypeConverter<ProjectName> {
        @Override
        public ProjectName convert(String text) {
            try {
                return new ProjectName(text);
            } catch (IllegalArgumentException invalid) {
                throw new TypeConversionException(invalid.getMessage() + ".");
            }
        }
    }

    @Override
    Optional<ProjectName> project() {
        try {
            return project.or(() -> ProjectName.fromEnvironment(System.getenv()));
        } catch (IllegalArgumentException invalid) {
            throw new CommandFailed(invalid.getMessage() + ".");
        }
    }
}
