/**
 * Reads the forms in which releases up to 0.5.0 have stored deployments and submitted requests.
 *
 * <p>No other package imports this one: the value codec and {@code SubmittedRequest} find its services. Classes that are not public are reached by their names.
 */
@NullMarked
package io.mobula.serve.earlier;

import org.jspecify.annotations.NullMarked;
