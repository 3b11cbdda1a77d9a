"""The trial and the actor of `mobula bench --only python`. Mobula and Ray run this same code."""

from sklearn.datasets import load_digits
from sklearn.linear_model import SGDClassifier


def train(config):
    x, y = load_digits(return_X_y=True)
    model = SGDClassifier(alpha=config["alpha"], random_state=0)
    model.partial_fit(x[:1400] / 16, y[:1400], classes=range(10))
    return {"accuracy": model.score(x[1400:] / 16, y[1400:])}


class Model:
    def ready(self):
        return True
