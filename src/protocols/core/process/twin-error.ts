import { formatList } from "../../../text/index.ts";
import type { Program } from "./program.ts";

/** Why a twin and the pure step differ: the copy loses something, or the handler is not repeatable. */
type Cause = "copying" | "nondeterminism";

/** The pure step of a class does something else than the class. The message says what, and how to avoid it. */
export class TwinError extends TypeError {
  constructor(program: Program, difference: string, cause: Cause) {
    super(`${program.Class.name} ${problems[cause]}: ${difference}. ${adviceOn(cause, program)}`);
  }
}

const problems: Readonly<Record<Cause, string>> = {
  copying: "behaves differently when its fields are copied between steps, as they are in a search",
  nondeterminism: "behaves differently each time that it takes the same step",
};

function adviceOn(cause: Cause, { privateFields }: Program): string {
  if (cause === "nondeterminism")
    return "Use `choose(this, options)` instead of a random number, `this.now` instead of the system clock, and a field instead of a static or outer variable. A regular expression with the flag `g` or `y` is such a variable.";
  if (privateFields.length > 0)
    return `A copy cannot include ${formatList(privateFields)}, so write \`private\` in place of the #.`;
  return (
    "A copy is another object, so compare objects, including constants, with `sameData`, and do not change one object through two fields. " +
    "Keep all state in the instance's own fields, and not in a closure, a WeakMap or a promise."
  );
}
