"""The model, and its service."""

import os

import joblib
import numpy as np
from sklearn.tree import DecisionTreeClassifier

ROWS = 10


def fit(file, depth):
    table = np.load(file, mmap_mode="r")
    train, test = table[:ROWS], table[-ROWS:]
    model = DecisionTreeClassifier(max_depth=depth, random_state=int(os.environ["CHURN_SEED"]))
    return model.fit(train[:, :-1], train[:, -1]), model.score(test[:, :-1], test[:, -1])


class Scorer:
    def __init__(self):
        self.model = joblib.load("results/model.joblib")
        self.customers = np.load("data/region-2.npy", mmap_mode="r")

    def leaves(self, first: int):
        return self.model.predict(self.customers[first : first + 8, :-1]).tolist()
