"""What a course consists of. `lessons` reads the sources, `contents` the built notebooks, and `syllabus` and `routes` course.toml."""
