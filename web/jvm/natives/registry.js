// The methods that are implemented in JavaScript. The other files in this folder add to it when they are loaded.

/** Class name → { method name, or name with parameter descriptors → implementation }. */
export const natives = new Map();

/**
 * Implements methods of a class in JavaScript, whether or not they are native in Java. Each is a function (`this` is the receiver), a
 * generator function if it can block, both as `{ plain, resumable }`, or the result of `around`.
 * Booleans are 0 and 1, longs are BigInts.
 */
export function implement(className, methods) {
  natives.set(className, { __proto__: null, ...natives.get(className), ...methods });
}

/** A method's name with its parameter descriptors. */
export const keyOf = (name, type) => name + type.slice(0, type.indexOf(')') + 1);

/**
 * Throws if an implementation for this class matches none of its methods. That happens when a new JDK renames a private method, and
 * would otherwise go unnoticed: the method's own bytecode would run, perhaps beside other shortcuts that count on ours.
 */
export function checkImplementations(className, methods) {
  for (const key in natives.get(className)) {
    if (!methods.some(({ name, type }) => key === name || key.startsWith(name) && key === keyOf(name, type))) {
      throw new Error(`web/jvm/natives implements ${className}.${key}, but this JDK has no such method`);
    }
  }
}

/** For an implementation that needs the method, or its own bytecode: `make(original, method)` returns the function. */
export const around = make => ({ make });
export const nothing = () => {};
