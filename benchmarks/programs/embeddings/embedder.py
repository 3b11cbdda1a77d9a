"""The model of ../ray_embeddings.py, as a user of Mobula writes it. serve.yaml deploys it."""

import numpy as np
import onnxruntime
from tokenizers import Tokenizer


class Embedder:
    def __init__(self, folder):
        onnxruntime.disable_telemetry_events()
        self.tokenizer = Tokenizer.from_file(f"{folder}/tokenizer.json")
        self.tokenizer.enable_padding()
        self.tokenizer.enable_truncation(256)
        options = onnxruntime.SessionOptions()
        options.add_session_config_entry("session.intra_op.allow_spinning", "0")
        self.model = onnxruntime.InferenceSession(f"{folder}/onnx/model.onnx", options)

    def embed(self, requests):
        tokens = self.tokenizer.encode_batch([request["text"] for request in requests])
        mask = np.array([text.attention_mask for text in tokens])
        ids, types = np.array([text.ids for text in tokens]), np.array([text.type_ids for text in tokens])
        vectors = self.model.run(None, {"input_ids": ids, "attention_mask": mask, "token_type_ids": types})[0]
        sums = (vectors * mask[:, :, None].astype(np.float32)).sum(axis=1)
        return [{"vector": vector} for vector in sums / np.linalg.norm(sums, axis=1, keepdims=True)]
