import { formatList } from "../../../text/index.ts";
import type { Difference } from "./difference.ts";
import type { Program } from "./program.ts";

/** Why a twin and the pure step differ: the pure step sorts collections, its copy loses something else, or the handler is not repeatable. */
export type Cause = "sorting" | "copying" | "nondeterminism";

/** The pure step of a class does something else than the class. The message says what, and how to avoid it. */
export class TwinError extends TypeError {
  /** Where the difference shows, if sorting is its only cause. */
  readonly sortedPlace: string | null;

  constructor(program: Program, { place, text }: Difference, cause: Cause) {
    super(`${program.Class.name} ${problems[cause]}: ${text}. ${adviceOn(cause, program)}`);
    this.sortedPlace = cause === "sorting" ? place : null;
  }
}

const problems: Readonly<Record<Cause, string>> = {
  sorting: "depends on the order in which a Set or a Map was filled",
  copying: "behaves differently when its fields are copied between steps, as they are in a search",
  nondeterminism: "behaves differently each time that it takes the same step",
};

function adviceOn(cause: Cause, { privateFields }: Program): string {
  if (cause === "sorting")
    return "A copy has its entries sorted, so keep an array where the order matters, or sort the entries before you use them.";
  if (cause === "nondeterminism")
    return "Use `choose(this, options)` instead of a random number, `this.now` instead of the system clock, and a field instead of a static or outer variable.";
  if (privateFields.length > 0)
    return `A copy cannot include ${formatList(privateFields)}, so write \`private\` in place of the #.`;
  return (
    "A copy is another object, so compare objects, including constants, with `sameData`, and do not change one object through two fields. " +
    "Keep all state in the instance's own fields, and not in a closure, a WeakMap or a promise."
  );
}
