"""Fine-tunes a pretrained text encoder to tell praise from complaints, with PyTorch's own distributed training."""

import csv
from pathlib import Path

import torch
import torch.distributed as dist
from transformers import AutoModelForSequenceClassification, AutoTokenizer

LABELS = ["complaint", "praise"]
BATCH = 8


def load(name):
    """The model, with a new head. Only that head and the last layer learn, which keeps the checkpoints small."""
    model = AutoModelForSequenceClassification.from_pretrained(name, num_labels=len(LABELS))
    model.base_model.embeddings.requires_grad_(False)
    model.base_model.encoder.layer[:-1].requires_grad_(False)
    return AutoTokenizer.from_pretrained(name), model


def train(worker, model_name, epochs):
    device = torch.device(f"cuda:{worker.local_rank}" if torch.cuda.is_available() else "cpu")
    dist.init_process_group("nccl" if device.type == "cuda" else "gloo")
    torch.manual_seed(0)
    tokenizer, model = load(model_name)
    learning = {name: weights for name, weights in model.to(device).named_parameters() if weights.requires_grad}
    optimizer = torch.optim.AdamW(learning.values(), lr=1e-3)
    if worker.checkpoint:
        model.load_state_dict(worker.checkpoint["weights"], strict=False)
        optimizer.load_state_dict(worker.checkpoint["optimizer"])
    parallel = torch.nn.parallel.DistributedDataParallel(model)

    def encode(rows):
        inputs = tokenizer([row["text"] for row in rows], padding=True, return_tensors="pt").to(device)
        return inputs, torch.tensor([LABELS.index(row["label"]) for row in rows], device=device)

    with Path(__file__).with_name("reviews.csv").open() as file:
        reviews = list(csv.DictReader(file))
    training, test = reviews[:32], reviews[32:]
    sampler = torch.utils.data.DistributedSampler(training)
    for epoch in range(worker.iteration, epochs):
        sampler.set_epoch(epoch)
        model.train()
        for inputs, labels in torch.utils.data.DataLoader(training, BATCH, sampler=sampler, collate_fn=encode):
            optimizer.zero_grad()
            parallel(**inputs, labels=labels).loss.backward()
            optimizer.step()
        model.eval()
        inputs, labels = encode(test)
        with torch.no_grad():
            answer = model(**inputs, labels=labels)
        weights = {name: values.detach().cpu() for name, values in learning.items()}
        worker.report(
            loss=answer.loss,
            accuracy=(answer.logits.argmax(1) == labels).float().mean(),
            checkpoint={"weights": weights, "optimizer": optimizer.state_dict()} if worker.rank == 0 else None,
        )
    dist.destroy_process_group()


def classify(model_name, checkpoint, texts):
    tokenizer, model = load(model_name)
    model.load_state_dict(checkpoint["weights"], strict=False)
    with torch.no_grad():
        scores = model.eval()(**tokenizer(texts, padding=True, return_tensors="pt")).logits
    return {text: LABELS[label] for text, label in zip(texts, scores.argmax(1), strict=True)}
