/** The OpenAPI document of a deployment. A replica writes it, because only a replica has the classes of the routes. */
@NullMarked
package io.mobula.serve.openapi;

import org.jspecify.annotations.NullMarked;
