"""A linear regression on sparse rows, trained by synchronous gradient descent. Weights and gradients have 16 MB."""

import zlib

import numpy as np

WEIGHTS = 4_000_000
ROWS, FEATURES_PER_ROW = 4096, 64
RATE = 0.005


class Worker:
    def __init__(self, seed):
        self.random = np.random.default_rng(seed)

    def gradient(self, weights):
        """The gradient for a new batch, times the learning rate. The true weights are 0 and 1 in turn."""
        features = self.random.integers(WEIGHTS, size=(ROWS, FEATURES_PER_ROW))
        errors = weights[features].sum(axis=1) - (features & 1).sum(axis=1, dtype=np.float32)
        gradient = np.zeros(WEIGHTS, np.float32)
        np.add.at(gradient, features.ravel(), np.repeat(RATE * errors, FEATURES_PER_ROW))
        return gradient


class Server:
    def __init__(self):
        self.weights = np.zeros(WEIGHTS, np.float32)

    def apply(self, *gradients):
        for gradient in gradients:
            self.weights -= gradient
        return self.weights

    def checksum(self):
        return zlib.crc32(self.weights)
