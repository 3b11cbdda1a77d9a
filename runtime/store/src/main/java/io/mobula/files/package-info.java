/**
 * Lets the files of a program follow its calls (ADR 144, and FILE-1 to FILE-5 in {@code docs/protocols.md}).
 *
 * <p>{@link io.mobula.files.FileServer} runs in the program, whose folder is the only authority. {@link
 * io.mobula.files.FileClient} runs in each executor, and keeps a {@code FolderCopy} unless it sees that folder itself. Both
 * sides have an index of their folder, and find changes by comparing it with the paths that the kernel has reported.
 */
@NullMarked
package io.mobula.files;

import org.jspecify.annotations.NullMarked;
