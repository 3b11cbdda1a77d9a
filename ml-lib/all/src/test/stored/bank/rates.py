"""The Python deployment in bab90e384-bank.zip."""


class Rates:
    def __init__(self, factor):
        self.factor = factor

    def convert(self, request):
        return self.factor * request["cents"]
