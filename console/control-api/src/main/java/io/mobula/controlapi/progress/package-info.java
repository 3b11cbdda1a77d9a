/**
 * Says how far a job is, when it will end and what limits it, from the reports of its processes. All of it is pure: it
 * has no IO and no clock.
 */
@NullMarked
package io.mobula.controlapi.progress;

import org.jspecify.annotations.NullMarked;
