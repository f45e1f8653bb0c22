/** Draws a history with its verdicts, for cells and for reports. Start at {@link HistoryDrawing}. */
package distsys.judge.check.drawing;
