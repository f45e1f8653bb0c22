/**
 * The reading room: what to read after and beside the lessons, and which lesson builds on which.
 *
 * <p>{@link distsys.room.Readings} searches {@code readings.txt}, a line for each text: lesson, minutes, title, who, address, what one can
 * do afterwards. {@link distsys.room.Lessons} draws {@code lessons.txt}: lesson, title, and the lessons that it needs. {@link
 * distsys.room.Quiz} asks about a run of one's own. Notebook: {@code 70-reading-room}. {@code tools/tests/content/test_room.py}
 * compares both files with the lessons.
 */
package distsys.room;
