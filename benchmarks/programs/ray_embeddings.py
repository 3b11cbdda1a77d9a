"""The route /embed of the example "embeddings", as a user of Ray Serve writes it. Every node needs the model's folder."""

import numpy as np
import onnxruntime
from ray import serve
from tokenizers import Tokenizer


@serve.deployment(max_ongoing_requests=64, logging_config={"enable_access_log": False})
class Embedder:
    def __init__(self, folder):
        onnxruntime.disable_telemetry_events()
        self.tokenizer = Tokenizer.from_file(f"{folder}/tokenizer.json")
        self.tokenizer.enable_padding()
        self.tokenizer.enable_truncation(256)
        options = onnxruntime.SessionOptions()
        options.add_session_config_entry("session.intra_op.allow_spinning", "0")
        self.model = onnxruntime.InferenceSession(f"{folder}/onnx/model.onnx", options)

    @serve.batch(max_batch_size=32, batch_wait_timeout_s=0)
    async def embed(self, texts):
        tokens = self.tokenizer.encode_batch(texts)
        mask = np.array([text.attention_mask for text in tokens])
        ids, types = np.array([text.ids for text in tokens]), np.array([text.type_ids for text in tokens])
        vectors = self.model.run(None, {"input_ids": ids, "attention_mask": mask, "token_type_ids": types})[0]
        sums = (vectors * mask[:, :, None].astype(np.float32)).sum(axis=1)
        return (sums / np.linalg.norm(sums, axis=1, keepdims=True)).tolist()

    async def __call__(self, request):
        return {"vector": await self.embed((await request.json())["text"])}


def deploy(folder, port):
    serve.start(http_options={"host": "127.0.0.1", "port": port})
    serve.run(Embedder.bind(folder), route_prefix="/embed")
