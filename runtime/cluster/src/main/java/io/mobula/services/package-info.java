/** Implements the service interfaces of the command line: starts nodes, and asks them questions. */
@NullMarked
package io.mobula.services;

import org.jspecify.annotations.NullMarked;
