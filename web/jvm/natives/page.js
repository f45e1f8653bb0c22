// distsys.tab.Page, and what else leads out of the JVM.
import { arrayWith, signed, unsigned } from '../arrays.js';
import { callStatic, world } from '../classes.js';
import { string, textOf } from '../strings.js';
import { timeWorked } from '../threads.js';
import { implement, nothing } from './registry.js';

export const strings = texts => arrayWith('java/lang/String', [...texts].map(string));

implement('distsys/tab/Page', {
  resource(name) {
    const content = world.packs.read(textOf(name));
    return content && signed(content);
  },
  has: name => +world.packs.has(textOf(name)),
  list: folder => strings(world.packs.list(textOf(folder)).keys()),
  folders: () => strings(Object.keys(world.packs.index.folders)),
  isOfJdk: folder => +world.packs.isOfJdk(textOf(folder)),
  lacks: name => +world.packs.lacks(textOf(name)),
  timeWorked: () => BigInt(Math.round(timeWorked() * 1e6)),
  overview: progress => string(world.host.overview(textOf(progress))),
  hasSolution: file => +world.host.hasSolution(textOf(file)),
  solution(file) {
    const text = world.host.solution(textOf(file));
    return text === null ? null : string(text);
  },
  random(bytes) { crypto.getRandomValues(bytes); },
  send(type, fields) {
    const content = {};
    for (let i = 0; i < fields.length; i += 2) content[textOf(fields[i])] = textOf(fields[i + 1]);
    world.host.send(textOf(type), content);
  },
  saved(path, content) { world.host.send('saved', { path: textOf(path), content: content && unsigned(content).slice() }); },
});

implement('distsys/tab/files/Drive', {
  regexOf: glob => callStatic('sun/nio/fs/Globs', 'toUnixRegexPattern(Ljava/lang/String;)Ljava/lang/String;', glob),
});
implement('java/io/FileDescriptor', { getHandle: () => -1n, getAppend: () => 0 });
implement('jdk/internal/misc/Signal', { '<clinit>': nothing });
