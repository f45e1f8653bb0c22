// Compares what a notebook's cells show in the tab with what they show in the committed notebook.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { withRecording } from '../../../web/notebook/recorded-cells.js';
import { built } from '../built-notebook.mjs';
import { root } from '../settings.mjs';

const joined = text => Array.isArray(text) ? text.join('') : text;

/** The path of each lesson's notebook below notebooks/, in order. */
export const lessons = () => readdirSync(join(root, 'notebooks'), { recursive: true })
  .filter(file => /^\d[^/]*\/\d[^/]*\.ipynb$/.test(file)).sort();

/** A lesson's code cells, each with its number among all cells. A repeated check is left out, since the build keeps no report for it. */
export function codeCells(lesson) {
  return built(lesson).cells
    .map((cell, number) => ({ ...cell, number, source: withRecording(joined(cell.source), cell.metadata),
      isLive: cell.metadata.tags?.includes('live') ?? false }))
    .filter(cell => cell.cell_type === 'code' && !(cell.source.startsWith('grade(') && cell.outputs.length === 0));
}

/** A message of the kernel in the tab as an output of a notebook. */
export function asOutput(type, content) {
  if (type === 'stream') return { output_type: 'stream', ...content };
  if (type === 'error') return { output_type: 'error', traceback: [content.text] };
  return { data: content };
}

/** A built notebook keeps only the first copy of each script (tools/course/authoring/scripts.py). The others keep its hash. */
const withoutScripts = text => text.replace(/(?<=<script>)\/\*script [0-9a-f]+\*\/.*\n/g, '');

/** What a reader sees, as one text: all that is printed, and the text and HTML of each result. The tab makes no PNG. */
export function shown(outputs) {
  let text = '', stream = null;
  for (const output of outputs) {
    if (output.output_type === 'stream') text += (output.name === stream ? '' : `\n[${output.name}]\n`) + joined(output.text);
    else if (output.output_type === 'error') text += `\n[error]\n${output.traceback.join('\n')}`;
    else text += ['text/plain', 'text/html'].map(form => `\n[${form}]\n${joined(output.data[form] ?? '')}`).join('');
    stream = output.name ?? null;
  }
  return withoutScripts(text);
}

/** Null if the outputs are the same; otherwise both, around the first difference. */
export function difference(expected, actual) {
  const [wanted, got] = [expected, actual].map(shown);
  if (wanted === got) return null;
  let at = 0;
  while (wanted[at] === got[at]) at++;
  const part = text => JSON.stringify(text.slice(Math.max(0, at - 60), at + 300));
  return `expected ${part(wanted)}\n     got ${part(got)}`;
}
