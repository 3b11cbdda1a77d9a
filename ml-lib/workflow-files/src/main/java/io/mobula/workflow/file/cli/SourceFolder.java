package io.mobula.workflow.file.cli;

import io.mobula.run.log.Claim;
import io.mobula.workflow.file.folder.FileKind;
import io.mobula.workflow.file.folder.Manifest;
import io.mobula.workflow.file.loaded.FileJars;
import io.mobula.workflow.file.loaded.LoadedFile;
import io.mobula.workflow.spi.DeploymentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The definitions of one source in a folder.
 *
 * @param innerWorkflows the valid files that others include, and that have no triggers or notifications
 * @param otherFiles the files that define nothing, and that the manifest does not exclude
 */
record SourceFolder(
        Manifest manifest,
        String source,
        List<WorkflowEntry> workflows,
        List<DeploymentEntry> deployments,
        List<InnerEntry> innerWorkflows,
        List<Path> otherFiles) {
    /** @param jars the same object for all files with the same class path */
    record WorkflowEntry(LoadedFile file, FileJars jars) {}

    /** @param outer a file that includes it */
    record InnerEntry(WorkflowEntry workflow, Path outer) {}

    record DeploymentEntry(String name, Path path, DeploymentFiles.Opened file) {}

    boolean isEmpty() {
        return workflows.isEmpty() && deployments.isEmpty();
    }

    /** A folder that only holds the folders of projects needs no role in the default project. */
    boolean needsProject() {
        return !isEmpty() || manifest.source().isPresent() || manifest.project().isPresent();
    }

    /** A file that may be this definition with a slip in its name or its keys. */
    Optional<Path> traceOf(Claim.Kind kind, String name, Claim claim) throws IOException {
        String applied = claim.file().orElse("");
        String stem = applied.replaceFirst(".*/", "").replaceFirst("\\.[^.]*$", "");
        Pattern mention = Pattern.compile(
                (kind == Claim.Kind.WORKFLOW ? "(?m)^name *: *[\"']?%s[\"']? *(#.*)?$" : "(?ms)^deployment.*?[ {]%s *:")
                        .formatted(Pattern.quote(name)));
        for (Path file : otherFiles) {
            if (applied.endsWith("/" + manifest.folder().relativize(file))) return Optional.of(file);
            boolean isSimilar =
                    FileKind.isYaml(file) || String.valueOf(file.getFileName()).startsWith(stem);
            if (isSimilar && mention.matcher(FileKind.beginning(file)).find()) return Optional.of(file);
        }
        return Optional.empty();
    }
}
