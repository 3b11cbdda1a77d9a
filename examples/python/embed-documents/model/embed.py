"""Embeds the paragraphs of documents with a pretrained text encoder."""

import torch
from transformers import AutoModel, AutoTokenizer


class Embedder:
    def __init__(self, model_name):
        self.device = "cuda" if torch.cuda.is_available() else "cpu"
        self.tokenizer = AutoTokenizer.from_pretrained(model_name)
        self.model = AutoModel.from_pretrained(model_name).to(self.device).eval()

    def __call__(self, batch):
        """Gets an Arrow table with a row for each file, and returns a row for each passage."""
        paragraphs = [
            (file["path"], paragraph.strip())
            for file in batch.to_pylist()
            for paragraph in file["bytes"].decode().split("\n\n")
            if paragraph.strip()
        ]
        if not paragraphs:
            return {"path": [], "text": [], "embedding": []}
        # A paragraph that is too long for the model becomes several passages.
        tokens = self.tokenizer(
            [text for _, text in paragraphs],
            max_length=256,
            truncation=True,
            padding=True,
            return_overflowing_tokens=True,
            return_offsets_mapping=True,
            return_tensors="pt",
        )
        sources = [paragraphs[number] for number in tokens.pop("overflow_to_sample_mapping")]
        spans = [(offsets[1, 0], offsets.max()) for offsets in tokens.pop("offset_mapping")]
        with torch.no_grad():
            states = self.model(**tokens.to(self.device)).last_hidden_state
        sums = (states * tokens["attention_mask"].unsqueeze(-1)).sum(1)
        return {
            "path": [path for path, _ in sources],
            "text": [text[start:end] for (_, text), (start, end) in zip(sources, spans, strict=True)],
            "embedding": torch.nn.functional.normalize(sums),
        }
