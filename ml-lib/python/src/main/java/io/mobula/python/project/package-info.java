/** Brings the code of a project to a node, and builds its environment there. */
@NullMarked
package io.mobula.python.project;

import org.jspecify.annotations.NullMarked;
