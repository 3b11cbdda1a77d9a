"""Makes the environment of a project fit for the code that this program pickles."""

import io
import zipfile
from importlib import resources

from mobula._snapshot import CLOUDPICKLE_FILE
from mobula._snapshot.reader import PYTHON


def files() -> dict[str, bytes]:
    """The project gets those that it lacks. Cloudpickle travels as a copy, because a user's lock must stay as it is."""
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for file in sorted(resources.files("cloudpickle").iterdir(), key=lambda file: file.name):
            if file.name.endswith(".py"):  # an entry has no time, because the project's hash covers it
                archive.writestr(zipfile.ZipInfo(f"cloudpickle/{file.name}"), file.read_bytes())
    return {".python-version": PYTHON.encode(), CLOUDPICKLE_FILE: content.getvalue()}
