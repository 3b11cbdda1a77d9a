/** The interface through which a process uses the control log, and the feed of its events. Needs neither Pekko nor Ratis. */
@NullMarked
package io.mobula.control.client;

import org.jspecify.annotations.NullMarked;
