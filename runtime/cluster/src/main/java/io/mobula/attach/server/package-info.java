/**
 * A node's side of the attach plane: it admits drivers, holds their leases, pushes control events to them, and answers
 * the questions of commands within their roles.
 */
@NullMarked
package io.mobula.attach.server;

import org.jspecify.annotations.NullMarked;
