"""Wrote the Python keys and the saved actor in bab90e384-bank.zip."""

import dataclasses
import os
import threading

import mobula


@dataclasses.dataclass(repr=False)  # the pickle of that method would hold the path of the standard library
class Booking:
    reason: str
    cents: int


class Wallet(mobula.Restorable):
    def __init__(self, owner, currency):
        self.currency = currency
        self.bookings = []
        self.last_payee = None

    def book(self, reason, cents):
        self.bookings.append(Booking(reason, cents))

    def pay(self, to, cents):
        self.book("paid", -cents)
        self.last_payee = mobula.by_key("wallets").of(to)
        self.last_payee.receive.send(cents)
        mobula.get_runtime_context().set_timer("interest", 3600)

    def receive(self, cents):
        if "BANK_HOLDS_CALLS" in os.environ:  # only on the nodes that write the data
            threading.Event().wait()
        self.book("received", cents)

    def on_timer(self, name):
        self.book(name, 1)

    def statement(self):
        return ", ".join(f"{one.reason} {one.cents} {self.currency}" for one in self.bookings)

    def snapshot(self):
        return self.bookings, self.last_payee

    def restore(self, state):
        self.bookings, self.last_payee = state


mobula.init(os.environ["MOBULA_ADDRESS"], namespace="default")
vault = mobula.remote(Wallet).options(name="vault", lifetime="detached", max_restarts=-1).remote("bank", "NOK")
mobula.get(vault.book.remote("opened", 7))
ada = mobula.by_key("wallets").define(Wallet, "EUR").of("ada")
mobula.get(ada.book.remote("opened", 100))
mobula.get(ada.pay.remote("bo", 30))
