"""A learner's own work. `desk` keeps their copies of the lessons up to date, `lab` opens them, and `progress` tells what is done."""
