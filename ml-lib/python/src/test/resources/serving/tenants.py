import mobula

EVENTS = []


class Tenant:
    def __init__(self, key, words):
        EVENTS.append("+" + key)
        if key == "unknown":
            raise mobula.BadInput("No such tenant")
        if key == "huge":
            bytearray(1 << 60)
        words.append(key)
        self.key, self.words = key, words

    def greet(self, request):
        return " ".join(self.words)

    def letters(self, tenant: str):
        yield from self.key

    def events(self, request):
        return " ".join(EVENTS)

    def scaling_metric(self):
        return len(self.key)

    def close(self):
        EVENTS.append("-" + self.key)


class Plain:
    def greet(self, request):
        return "hello"
