"""What the course installs. `setup` puts the steps in order: `environment`, `library` (with `jdk` and `maven`), then `kernel`."""
