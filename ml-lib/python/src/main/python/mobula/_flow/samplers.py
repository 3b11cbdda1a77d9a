"""Writes the option `sampler` of a sweep."""

import base64


def written(sampler: object) -> dict[str, object]:
    """Gives a sampler, or the name of a function that makes one, the form of the key `sampler` in a workflow file."""
    if isinstance(sampler, str):
        return {"python": sampler}
    import cloudpickle

    text = base64.b64encode(cloudpickle.dumps(sampler)).decode()
    return {"python": "mobula._worker.sampler:unpickled", "with": {"text": text}}
