"""Serves a folder with an `MLmodel` file, with the requests and answers of `mlflow models serve`."""

import importlib
import os

from mobula.serving import BadInput, Media


class Model:
    def __init__(self, folder: str) -> None:
        os.environ.setdefault("MLFLOW_DISABLE_TELEMETRY", "true")
        self._error = importlib.import_module("mlflow.exceptions").MlflowException
        self._invoke = importlib.import_module("mlflow.pyfunc.scoring_server").invocations
        self._model = importlib.import_module("mlflow.pyfunc").load_model(folder)

    def predict(self, body: Media) -> Media:
        try:
            answer = self._invoke(body.data, body.type, self._model, self._model.metadata.get_input_schema())
        except self._error as error:
            if error.get_http_status_code() == 400:
                raise BadInput(error.message) from error
            raise
        if answer.status != 200:
            raise BadInput(answer.response)
        return Media(answer.mimetype, answer.response.encode())
