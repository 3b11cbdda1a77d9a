def fit(*arguments, **keywords):
    pass


class Scorer:
    pass
