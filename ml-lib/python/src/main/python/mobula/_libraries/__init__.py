"""Starts sweeps, training runs, deployments and workflows in the libraries of this process's JVM (ADR 125)."""
