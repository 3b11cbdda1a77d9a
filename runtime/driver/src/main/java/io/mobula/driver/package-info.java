/**
 * Connects a program to a cluster. The program is attached through one node, dials the nodes that it uses, and owns the
 * tasks that it submits. Needs neither Pekko nor Ratis.
 */
@NullMarked
package io.mobula.driver;

import org.jspecify.annotations.NullMarked;
