/**
 * Draws a chart. {@code Chart} hands over a {@link distsys.see.chart.ChartContent}; {@link distsys.see.chart.ChartDrawing} lays it out
 * for a width, and {@link distsys.see.chart.ChartData} gives its text, its table and its HTML.
 *
 * <p>The attribute {@code data-coloured} in that HTML holds the names of the coloured series, as a
 * JSON array.
 */
package distsys.see.chart;
