"""Durable workflows as plain functions."""
