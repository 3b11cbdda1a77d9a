/** The command {@code mobula openlineage}. */
@NullMarked
package io.mobula.notification.lineage.cli;

import org.jspecify.annotations.NullMarked;
