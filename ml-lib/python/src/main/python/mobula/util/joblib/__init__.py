"""A backend for joblib 1.4 or newer, with which scikit-learn's `n_jobs` uses the cluster."""

from joblib.parallel import register_parallel_backend

from mobula.util.joblib.ray_backend import MobulaBackend

__all__ = ["register_ray"]


def register_ray() -> None:
    """Registers the backend as "mobula" and as "ray". Select it by `with joblib.parallel_config("mobula"):`.

    That call also takes the options of the tasks, as in `ray_remote_args={"num_gpus": 1}`.
    """
    for name in ("mobula", "ray"):
        register_parallel_backend(name, MobulaBackend)
