"""What every command needs: paths, messages, exit codes, child processes, and steps that are redone only when their inputs change."""
