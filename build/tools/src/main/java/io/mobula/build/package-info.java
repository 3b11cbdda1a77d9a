/**
 * The commands that build, test and pack Mobula, such as {@code mobula verify}. They choose options for Maven, and run
 * the tools of Python and Node.js beside it.
 *
 * <p>Java runs {@link io.mobula.build.Main} from its source, so that it works before anything is built. The package may
 * therefore use only the JDK.
 */
package io.mobula.build;
