"""The side of Mobula that runs in a worker process.

Java calls a function by its name, `module:name`, or sends its code. A role, such as a trial or a replica, is a function
of this package: it gets the user's target as an argument, and talks back with `caller.ask`.
"""
