import { inspect } from "node:util";
import type { describeError } from "../stack.ts";
import type { Displays } from "../display/show.ts";
import type * as templates from "../display/templates.ts";
import { type CommEvent, kernelGlobal } from "../protocol.ts";

/**
 * The parts of the kernel that the Deno and tslab shims use. The shims are loaded later, and would get separate module
 * instances if they imported these parts directly.
 */
export interface KernelParts {
  readonly display: Displays["display"];
  readonly clearOutput: (options: { readonly wait: boolean }) => void;
  readonly sendComm: (event: CommEvent) => void;
  readonly templates: typeof templates;
  readonly describeError: typeof describeError;
}

/** Reads the kernel's internal global, because a cell may have shadowed globals such as `display`. */
export function kernel(): KernelParts {
  return Reflect.get(globalThis, kernelGlobal) as KernelParts;
}

/**
 * Makes Node's `inspect` honour `Deno.customInspect`. This affects all objects, so it is only installed once a cell
 * mentions the symbol.
 */
export function installCustomInspect(): void {
  // oxlint-disable-next-line no-extend-native -- Node looks for its own symbol only.
  Object.defineProperty(Object.prototype, inspect.custom, {
    configurable: true,
    get(this: object) {
      const method: unknown = Reflect.get(this, Symbol.for("Deno.customInspect"));
      if (typeof method !== "function") return undefined;
      return (_: number, options: object): unknown => Reflect.apply(method, this, [inspect, options]);
    },
    set(this: object, value: unknown) {
      Object.defineProperty(this, inspect.custom, { value, configurable: true, writable: true });
    },
  });
}
