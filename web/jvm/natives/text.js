// The most frequent methods of String and StringBuilder, on JavaScript's strings (see strings.js). Unusual cases, and with them all
// error messages, are left to the JDK's own code.
import { fromUnits } from '../classfile.js';
import { valueOf } from '../dynamic.js';
import { raise } from '../errors.js';
import { intern, string, textOf } from '../strings.js';
import { box } from './boxes.js';
import { around, implement } from './registry.js';

const S = 'Ljava/lang/String;', SEQUENCE = 'Ljava/lang/CharSequence;';
const isString = object => object.$class.name === 'java/lang/String';
const isRange = (from, to, length) => from >= 0 && from <= to && to <= length;
const isUnit = character => character >>> 16 === 0;

function fromChars(chars, from, count) {
  const units = new Array(count);
  for (let i = 0; i < count; i++) units[i] = chars[from + i];
  return fromUnits(units);
}

const substring = around(original => function (from, to) {
  const text = textOf(this);
  to ??= text.length;
  if (!isRange(from, to, text.length)) return original.call(this, from, to);
  return to - from === text.length ? this : string(text.slice(from, to));
});

implement('java/lang/String', {
  '<init>([CII)': around(original => function (chars, from, count) {
    if (isRange(from, from + count, chars.length)) this.$text = fromChars(chars, from, count);
    else original.call(this, chars, from, count);
  }),
  intern() { return intern(textOf(this), this); },
  length() { return textOf(this).length; },
  isEmpty() { return +(textOf(this) === ''); },
  charAt: around(original => function (at) {
    const text = textOf(this);
    return at >>> 0 < text.length ? text.charCodeAt(at) : original.call(this, at);
  }),
  equals(other) { return +(this === other || other !== null && other.$class === this.$class && textOf(this) === textOf(other)); },
  hashCode() {
    if (this.hash !== 0) return this.hash;
    const text = textOf(this);
    let hash = 0;
    for (let i = 0; i < text.length; i++) hash = Math.imul(hash, 31) + text.charCodeAt(i) | 0;
    return this.hash = hash;
  },
  [`compareTo(${S})`](other) {
    const a = textOf(this), b = textOf(other), shorter = Math.min(a.length, b.length);
    for (let i = 0; i < shorter; i++) if (a.charCodeAt(i) !== b.charCodeAt(i)) return a.charCodeAt(i) - b.charCodeAt(i);
    return a.length - b.length;
  },
  substring,
  concat(other) { return string(textOf(this) + textOf(other)); },
  [`startsWith(${S})`](prefix) { return +textOf(this).startsWith(textOf(prefix)); },
  [`startsWith(${S}I)`](prefix, at) { return +(at >= 0 && at <= textOf(this).length && textOf(this).startsWith(textOf(prefix), at)); },
  endsWith(suffix) { return +textOf(this).endsWith(textOf(suffix)); },
  [`indexOf(${S})`](part) { return textOf(this).indexOf(textOf(part)); },
  [`indexOf(${S}I)`](part, from) { return textOf(this).indexOf(textOf(part), from); },
  'indexOf(I)': around(original => function (character) {
    return isUnit(character) ? textOf(this).indexOf(String.fromCharCode(character)) : original.call(this, character);
  }),
  'indexOf(II)': around(original => function (character, from) {
    return isUnit(character) ? textOf(this).indexOf(String.fromCharCode(character), from) : original.call(this, character, from);
  }),
  'lastIndexOf(I)': around(original => function (character) {
    return isUnit(character) ? textOf(this).lastIndexOf(String.fromCharCode(character)) : original.call(this, character);
  }),
  [`replace(${SEQUENCE}${SEQUENCE})`](part, replacement) {
    if (part === null || replacement === null) raise('NullPointerException');
    const text = textOf(this), found = valueOf(part), put = valueOf(replacement);
    return text.includes(found) ? string(text.replaceAll(found, () => put)) : this;
  },
  'replace(CC)'(character, replacement) {
    const text = textOf(this), found = String.fromCharCode(character);
    return text.includes(found) ? string(text.split(found).join(String.fromCharCode(replacement))) : this;
  },
  codePointAt: around(original => function (at) {
    const text = textOf(this);
    return at >>> 0 < text.length ? text.codePointAt(at) : original.call(this, at);
  }),
  toCharArray() {
    const text = textOf(this), chars = new Uint16Array(text.length);
    for (let i = 0; i < text.length; i++) chars[i] = text.charCodeAt(i);
    return chars;
  },
  [`join(${S}${S}${S}[${S}I)`]: (prefix, suffix, separator, parts, count) =>
    string(textOf(prefix) + parts.slice(0, count).map(textOf).join(textOf(separator)) + textOf(suffix)),
  'valueOf(C)': character => string(String.fromCharCode(character)),
});

implement('java/lang/Integer', { 'toString(I)': value => string(String(value)) });
implement('java/lang/Long', { 'toString(J)': value => string(String(value)) });

/** `text` converts the argument. It may run Java code that touches this very builder, so it comes before the check. */
const append = text => around(original => function (value) {
  if (this.$text === null) return original.call(this, value);
  const more = text(value);
  if (this.$text === null) return original.call(this, string(more));
  this.$text += more;
  return this;
});

implement('java/lang/StringBuilder', {
  '<init>()'() { this.$text = ''; },
  '<init>(I)': around(original => function (capacity) {
    if (capacity < 0) original.call(this, capacity);
    this.$text = '';
  }),
  [`<init>(${S})`](text) { this.$text = textOf(text); },
  [`append(${S})`]: append(text => text === null ? 'null' : textOf(text)),
  'append(Ljava/lang/Object;)': append(valueOf),
  [`append(${SEQUENCE})`]: append(valueOf),
  'append(C)': append(character => String.fromCharCode(character)),
  'append(I)': append(String), 'append(J)': append(String), 'append(Z)': append(value => value ? 'true' : 'false'),
  'append(D)': append(value => valueOf(box('D', value))),
  [`append(${SEQUENCE}II)`]: around(original => function (text, from, to) {
    const isUsual = this.$text !== null && text !== null && isString(text) && isRange(from, to, textOf(text).length);
    if (!isUsual) return original.call(this, text, from, to);
    this.$text += textOf(text).slice(from, to);
    return this;
  }),
  appendCodePoint: around(original => function (point) {
    if (this.$text === null || point >>> 0 > 0x10FFFF) return original.call(this, point);
    this.$text += String.fromCodePoint(point);
    return this;
  }),
  toString: around(original => function () { return this.$text === null ? original.call(this) : string(this.$text); }),
});

implement('java/lang/AbstractStringBuilder', {
  length() { return this.$text === null ? this.count : this.$text.length; },
  setLength: around(original => function (length) {
    if (length === 0 && this.$text !== null) this.$text = '';
    else original.call(this, length);
  }),
});
