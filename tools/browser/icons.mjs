// Converts the Phosphor icons that the pictures use into outlines that Java can paint.
// The result is committed, so that learners need no Node. Run this after adding an icon here.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import svgpath from 'svgpath';
import { root } from './settings.mjs';

const PACKAGE = join(root, 'tools/browser/node_modules/@phosphor-icons/core');
export const OUTLINES = join(root, 'lib/engine/src/main/resources/distsys/see/icons/outlines.txt');

/** For each weight, the constants of distsys.see.canvas.Icon, and Phosphor's names for them. */
const ICONS = {
  duotone: {
    SERVER: 'hard-drives', DISK: 'database', BANK: 'bank', SHOP: 'storefront',
    PHONE: 'device-mobile', LAPTOP: 'laptop', CART: 'shopping-cart',
  },
  fill: {
    PERSON: 'user', BOOK: 'book-open', LAMP: 'lamp', TEA: 'tea-bag', COFFEE: 'coffee',
    CROWN: 'crown-simple', CRASH: 'lightning', WARNING: 'warning', DONE: 'check-circle',
    REFUSED: 'prohibit', WAITING: 'hourglass-medium', PLAY: 'play', PAUSE: 'pause',
    MESSAGE: 'envelope-simple',
  },
  bold: {
    PARTITION: 'link-break', HEAL: 'link', RESTART: 'power', REPLY: 'arrow-bend-up-left',
    BACK: 'caret-left', NEXT: 'caret-right', MORE: 'caret-down',
  },
};

/** In whole units around the middle of Phosphor's 256-unit square. Java 2D has no arc segment. */
function outline(path) {
  let text = '', pen = [0, 0], start = pen;
  const centred = svgpath(path).translate(-128, -128).abs().unarc().unshort();
  centred.iterate(([verb, ...args], _, x, y) => {
    const points = ({ H: [args[0], y], V: [x, args[0]] }[verb] ?? args).map(Math.round);
    if (!'MLHVCZ'.includes(verb)) throw new Error(`Icon.java cannot read the command ${verb}`);
    text += ('HV'.includes(verb) ? 'l' : verb.toLowerCase())
      + points.map((value, i) => value - pen[i % 2]).join(' ');
    pen = verb === 'Z' ? start : points.slice(-2);
    if (verb === 'M') start = pen;
  });
  return text.replaceAll(' -', '-');
}

/** A line for each icon: its name and its layers, from the back, separated by tabs. */
export function outlines() {
  const lines = Object.entries(ICONS).flatMap(([weight, names]) =>
    Object.entries(names).map(([constant, name]) => {
      const svg = readFileSync(join(PACKAGE, `assets/${weight}/${name}-${weight}.svg`), 'utf8');
      const layers = [...svg.matchAll(/<path d="([^"]+)"/g)].map(([, path]) => outline(path));
      return [constant, ...layers].join('\t');
    }));
  return ['# Written by tools/browser/icons.mjs from Phosphor: see LICENSE.txt.', ...lines, '']
    .join('\n');
}

if (process.argv[1] === import.meta.filename) writeFileSync(OUTLINES, outlines());
