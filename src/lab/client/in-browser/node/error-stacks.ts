/**
 * Node's `inspect` prints an error by printing its `stack`, which in V8 begins with the name and the message. In Safari
 * and Firefox it holds only frames such as `decide@cell:3:2:9`, so a learner would never see the message. In these
 * browsers, each error gets a stack in V8's format when it is first inspected.
 */

const converted = new WeakSet<Error>();

/** Returning the error itself tells `inspect` to go on with its usual formatting. */
function convertStack(this: Error): Error {
  if (converted.has(this)) return this;
  converted.add(this);
  const sites = (this.stack ?? "").split("\n").flatMap((frame) => {
    const [, name, position] = /^([^@]*)@(.*)$/.exec(frame) ?? [];
    // Safari gives no location for evaluated code, which includes all cells.
    return (name && position ? `${name} (${position})` : name || position) || [];
  });
  // The kernel's hook maps frames to the cells' source. Without the hook they would be meaningless, so they are omitted.
  const stack: unknown =
    Error.prepareStackTrace?.(this, sites as never) ?? Error.prototype.toString.call(this);
  Reflect.defineProperty(this, "stack", { value: stack, configurable: true, writable: true });
  return this;
}

if (!new Error("probe").stack?.includes("probe")) {
  // oxlint-disable-next-line no-extend-native -- only this reaches errors inside of other values.
  Object.defineProperty(Error.prototype, Symbol.for("nodejs.util.inspect.custom"), {
    value: convertStack,
    configurable: true,
    writable: true,
  });
}
