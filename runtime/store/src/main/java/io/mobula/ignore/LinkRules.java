package io.mobula.ignore;

import io.mobula.api.spi.IgnoreRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Adds one rule to the {@link FolderRules}. A link that leaves the project sends its target, so the target needs consent if
 * it is private at its own place. A line of {@code .mobulaignore} that spells a name overrides that.
 */
final class LinkRules extends IgnoreRules {
    /** @param variables say where the user's settings of Git are */
    private record Project(Path real, Map<String, String> variables) {}

    private final Project project;
    private final FolderRules here;

    /** The rules at the real place of this folder, if a link has led here. */
    private final Optional<FolderRules> atTarget;

    private LinkRules(Project project, FolderRules here, Optional<FolderRules> atTarget) {
        this.project = project;
        this.here = here;
        this.atTarget = atTarget;
    }

    static LinkRules around(Path project, Map<String, String> variables) throws IOException {
        Path real = Files.exists(project) ? project.toRealPath() : project.toAbsolutePath();
        return new LinkRules(new Project(real, variables), FolderRules.around(real, variables), Optional.empty());
    }

    @Override
    public LinkRules within(Path folder) throws IOException {
        Optional<Path> target = targetOutside(folder);
        if (target.isPresent() && isPrivate(target.get()) && !here.isSentByName(folder, true))
            return new LinkRules(project, here.within(folder).allPrivate(), Optional.empty());
        Optional<FolderRules> outer =
                target.isEmpty() ? atTarget : Optional.of(FolderRules.around(target.get(), project.variables));
        return new LinkRules(
                project,
                here.within(folder),
                outer.isEmpty() ? outer : Optional.of(outer.get().within(folder)));
    }

    @Override
    public IgnoreRules withoutGit() {
        return here.withoutGit();
    }

    @Override
    public boolean isSentByName(Path entry, boolean isFolder) {
        return here.isSentByName(entry, isFolder);
    }

    @Override
    public Verdict judge(Path entry, boolean isFolder) {
        Verdict verdict = here.judge(entry, isFolder);
        boolean isPrivate =
                verdict == Verdict.TRAVELS && isPrivateAtTarget(entry, isFolder) && !here.isSentByName(entry, isFolder);
        return isPrivate ? Verdict.NEEDS_CONSENT : verdict;
    }

    private boolean isPrivateAtTarget(Path entry, boolean isFolder) {
        if (atTarget.isPresent() && atTarget.get().judge(entry, isFolder) == Verdict.NEEDS_CONSENT) return true;
        try {
            Optional<Path> target = targetOutside(entry);
            return target.isPresent() && isPrivate(target.get());
        } catch (IOException unreadableRules) {
            return true;
        }
    }

    private Optional<Path> targetOutside(Path entry) throws IOException {
        if (!Files.isSymbolicLink(entry) || !Files.exists(entry)) return Optional.empty();
        return Optional.of(entry.toRealPath()).filter(target -> !target.startsWith(project.real));
    }

    /** Judges the way down to the target, from the top of its repository or else from its own folder. */
    private boolean isPrivate(Path target) throws IOException {
        for (Path part = target; part != null && !project.real.startsWith(part); part = part.getParent())
            if (KnownNames.SECRETS.names(String.valueOf(part.getFileName()), Files.isDirectory(part))) return true;
        Path parent = target.getParent();
        if (parent == null) return false;
        Path top = parent;
        while (top != null && !Repository.isAt(top)) top = top.getParent();
        Path folder = top == null ? parent : top;
        FolderRules rules = FolderRules.around(folder, project.variables);
        for (Path name : folder.relativize(target)) {
            rules = rules.within(folder);
            folder = folder.resolve(name);
            // A repository that ignores the whole project says nothing about the project's neighbours.
            if (rules.judge(folder, Files.isDirectory(folder)) == Verdict.NEEDS_CONSENT)
                return !project.real.startsWith(folder);
        }
        return false;
    }
}
