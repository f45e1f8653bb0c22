"""Commands that need no notebook: build a node, run a workload on it, check a history, or try the library in JShell."""
