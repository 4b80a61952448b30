/** The parts of `node:util` that the kernel uses to show values. */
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
  /** No browser tells a proxy from its target. */
  isProxy: (): boolean => false,
};
