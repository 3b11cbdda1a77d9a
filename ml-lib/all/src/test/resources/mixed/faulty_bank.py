"""Defines a version of the Python accounts of FaultyBank.java."""

import os
import sys
import threading
from pathlib import Path

import mobula

NAME, FOLDER, IS_BAD, TIMEOUT = sys.argv[1:]
LEAKED = []


class Account(mobula.Restorable):
    def __init__(self, key):
        self.key, self.balance = key, 0
        if self.has("FAILS_IN_CONSTRUCTOR"):
            raise OSError("the constructor fails")

    def has(self, fault):
        return self.key == "victim" and Path(FOLDER, fault).exists()

    def pay(self, to):
        mobula.by_key(NAME).of(to).receive.send()
        self.balance -= 1
        return self.balance

    def receive(self):
        self.balance += 1
        if IS_BAD == "true" or self.has("THROWS") or self.has("FAILS_IN_CONSTRUCTOR"):
            raise OSError("the method fails")
        if self.has("HANGS"):
            threading.Event().wait()
        if self.has("EXITS"):
            os._exit(3)
        if self.has("LEAKS"):
            LEAKED.append(b"x" * (100 << 20))

    def pid(self):
        return os.getpid()

    def snapshot(self):
        return self.balance

    def restore(self, balance):
        self.balance = balance


mobula.init("auto")
mobula.by_key(NAME).options(call_timeout=int(TIMEOUT), max_memory=80 << 20).define(Account)
