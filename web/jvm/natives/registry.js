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

/** For an implementation that needs the method, or its own bytecode: `make(original, method)` returns the function. */
export const around = make => ({ make });
export const nothing = () => {};
