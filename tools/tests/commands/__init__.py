"""Tests that start the real ./course, as a user does. test_every_command.py fails if a verb or subcommand has none."""
