/** Internal: the folder around a workflow file, with its manifests and their variables. */
@NullMarked
package io.mobula.workflow.file.folder;

import org.jspecify.annotations.NullMarked;
