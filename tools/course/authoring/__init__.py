"""From lessons to notebooks. `build` calls `execute`, `normalise`, `inspection` and `compare`, then writes `assignments` and `index`."""
