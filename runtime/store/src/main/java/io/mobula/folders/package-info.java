/**
 * Lets the files of a program follow its calls (ADR 144, and FILE-1 to FILE-13 in {@code docs/protocols.md}).
 *
 * <p>{@link io.mobula.folders.FileServer} runs in the program, whose folder is the only authority. {@link
 * io.mobula.folders.FileClient} runs in each executor, and keeps a {@code FolderCopy} unless it sees that folder itself. Both
 * sides have an index of their folder, and find changes by comparing it with the paths that the kernel has reported.
 * After the end of the program, the journal takes its place ({@code EndedProgram}), and new nodes get the
 * folder from the others ({@link io.mobula.folders.KeptServer}).
 */
@NullMarked
package io.mobula.folders;

import org.jspecify.annotations.NullMarked;
