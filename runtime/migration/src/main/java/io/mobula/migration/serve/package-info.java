/**
 * Reads the forms in which releases up to 0.5.0 have stored deployments and submitted requests.
 *
 * <p>The classes of serving are reached by their names, in the class loader of the stored record.
 */
@NullMarked
package io.mobula.migration.serve;

import org.jspecify.annotations.NullMarked;
