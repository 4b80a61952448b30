/** A shim for the parts of `node:util` that the kernel uses to display values. */
import "./error-stacks.ts";

export { format, inspect } from "node-inspect-extracted";

const isA =
  (...classes: readonly Function[]) =>
  (value: unknown): boolean =>
    classes.some((one) => value instanceof one);

export const types = {
  isPromise: isA(Promise),
  isMap: isA(Map),
  isSet: isA(Set),
  isNativeError: isA(Error),
  isAnyArrayBuffer: isA(ArrayBuffer),
  isBoxedPrimitive: isA(Number, String, Boolean),
  /** Browsers cannot distinguish a proxy from its target. */
  isProxy: (): boolean => false,
};
