/** A client of MLflow's REST API, for sweeps, workflows and models. It knows nothing of Mobula's runs. */
@NullMarked
package io.mobula.run.mlflow;

import org.jspecify.annotations.NullMarked;
