// An exercise that is written from the paper: the class says so, and a contract replaces the task.
import { element } from './element.js';
import { withCode } from './exercise-task.js';

/** As distsys.model.FromThePaper, which the engine goes by. */
export const isFromThePaper = source => /^[ \t]*@(?:distsys\.model\.)?FromThePaper\b/m.test(source);

/** `text` is Markdown with only headings, paragraphs, lists and code. */
export function contractOf(text) {
  return text.trim().split('\n\n').map((block) => {
    const [, signs, heading] = /^(#+) (.*)/.exec(block) ?? [];
    if (heading) return element(signs.length > 2 ? 'h3' : 'h2', {}, heading);
    if (!block.startsWith('- ')) return element('p', {}, ...withCode(block));
    return element('ul', {},
      ...block.split(/\n(?=- )/).map(item => element('li', {}, ...withCode(item.slice(2)))));
  });
}
