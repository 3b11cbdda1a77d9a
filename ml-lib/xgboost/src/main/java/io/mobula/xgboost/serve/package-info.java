/** Lets {@link io.mobula.serve.ModelServer} serve XGBoost models. */
@NullMarked
package io.mobula.xgboost.serve;

import org.jspecify.annotations.NullMarked;
