"""A script for torchrun that knows nothing of Mobula. It writes its weights to the file that it is given."""

import sys
from pathlib import Path

import torch
import torch.distributed as dist


def fit(after_step=lambda step: None):
    dist.init_process_group("gloo")
    try:
        torch.manual_seed(dist.get_rank())
        model = torch.nn.parallel.DistributedDataParallel(torch.nn.Linear(4, 1))
        optimizer = torch.optim.SGD(model.parameters(), 0.1)
        for step in range(20):
            rows = torch.randn(32, 4)
            optimizer.zero_grad()
            ((model(rows)[:, 0] - rows.sum(1)) ** 2).mean().backward()
            optimizer.step()
            after_step(step)
        if dist.get_rank() == 0:
            Path(sys.argv[1]).write_text(repr(model.module.weight.tolist()))
    finally:
        dist.destroy_process_group()


def fail(worker):
    fit(lambda step: 1 / (step - 3) if worker.rank == 1 else None)


if __name__ == "__main__":
    fit()
