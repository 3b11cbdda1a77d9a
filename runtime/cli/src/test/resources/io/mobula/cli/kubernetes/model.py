import os


class Model:
    def stage(self):
        return os.environ["STAGE"]
