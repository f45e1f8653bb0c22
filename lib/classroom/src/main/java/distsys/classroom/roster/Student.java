package distsys.classroom.roster;

import distsys.classroom.files.Csv.Row;
import java.util.List;

/**
 * Someone who has a row in the gradebook.
 *
 * @param key     under which their marks and pages are saved: their first upload's, or their name
 * @param name    in the gradebook; no two students have the same
 * @param uploads the owners, as the submissions call them, of what counts as theirs
 * @param row     in the list of students; null if they are not in it
 * @param group   the owner of their group's upload; empty if they have none
 */
public record Student(String key, String name, List<String> uploads, Row row, String group) {}
