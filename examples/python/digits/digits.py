"""Trains a small network on scikit-learn's images of digits."""

from sklearn.datasets import load_digits
from sklearn.model_selection import train_test_split
from sklearn.neural_network import MLPClassifier

images, labels = load_digits(return_X_y=True)
x_rest, x_test, y_rest, y_test = train_test_split(images / 16, labels, random_state=0)
x_train, x_valid, y_train, y_valid = train_test_split(x_rest, y_rest, random_state=0)


def train(config, trial):
    model = trial.checkpoint or MLPClassifier([config["width"]], learning_rate_init=config["rate"], random_state=0)
    for _ in range(trial.iteration, 9):
        model.partial_fit(x_train, y_train, classes=range(10))
        trial.report(accuracy=model.score(x_valid, y_valid), checkpoint=model)


def test(model):
    return model.score(x_test, y_test)
