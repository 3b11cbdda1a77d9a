import os
import pathlib

import mobula


def mixed(trial, crashes=False):
    x = trial.suggest_float("x", -3, 3)
    if crashes and (trial.number, trial.attempt) == (6, 1):
        os._exit(1)
    loss = (x - 1) ** 2 + trial.suggest_int("n", 2, 10, step=2) / 10
    if trial.suggest_categorical("kind", ["deep", None]):
        loss += trial.suggest_float("rate", 1e-4, 1, log=True) + trial.suggest_int("width", 1, 64, log=True) / 64
    else:
        loss += trial.suggest_float("drop", 0.1, 0.7, step=0.1)
    trial.report(loss + 1, 0)
    if trial.number % 5 == 3:
        import optuna

        raise optuna.TrialPruned
    if trial.number == 4:
        raise ArithmeticError
    return loss


def sampler(name):
    import optuna

    grid = {"x": [0.0, 1.5], "n": [2, 4], "kind": ["deep", None], "rate": [0.5], "width": [8], "drop": [0.1]}
    options = {"TPE": {"n_startup_trials": 3}, "NSGAII": {"population_size": 3}, "Grid": {"search_space": grid}}
    return getattr(optuna.samplers, name + "Sampler")(seed=5, **options.get(name, {}))


def in_optuna(name, trials):
    import optuna

    optuna.logging.set_verbosity(optuna.logging.ERROR)
    study = optuna.create_study(sampler=sampler(name))
    study.optimize(mixed, trials, catch=[ArithmeticError])
    return [trial.params for trial in study.trials]


def most_important_in_optuna(configs, losses):
    """Each parameter is a number from 0 to 1."""
    import optuna

    study = optuna.create_study()
    for config, loss in zip(configs, losses, strict=True):
        ranges = dict.fromkeys(config, optuna.distributions.FloatDistribution(0, 1))
        study.add_trial(optuna.trial.create_trial(params=config, distributions=ranges, value=loss))
    return next(iter(optuna.importance.get_param_importances(study)))


def falls(trial):
    for step in range(3):
        trial.report(trial.number, step=step)
        if trial.should_prune():
            raise mobula.TrialPruned
    trial.set_user_attr("layers", str(trial.suggest_categorical("layers", [(8, 8)])))
    return 7


def pair(trial):
    folder = trial.checkpoint or pathlib.Path("model")
    folder.mkdir(exist_ok=True)
    for step in range(trial.iteration, 2):
        if (trial.rank, trial.attempt, step) == (1, 1, 1):
            os._exit(1)
        with open(folder / "steps", "a") as file:
            print(os.environ["WORLD_SIZE"], trial.suggest_int("n", 0, 10**6), file=file)
        trial.report(loss=1, checkpoint=folder)


def process(config):
    return {"pid": os.getpid()}
