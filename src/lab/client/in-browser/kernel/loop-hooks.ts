// A web worker cannot end its own code from outside, so every loop of a cell calls a hook, which may throw. The model checker
// installs one to report a step that never returns: see `tools/verify/time-limit.ts`.
import type { MagicString } from "magic-string";
import type { Node, Program } from "oxc-parser";
import { walk } from "../../../../kernel/language/walk.ts";
import { kernelGlobal } from "../../../../kernel/worker/protocol.ts";

const loopHook = Symbol.for("paxoslab.loopHook");

/** The hook reads a clock, which takes longer than most iterations. */
const iterationsPerCall = 32;
let iterations = 0;

export function onIteration(): void {
  if ((iterations = (iterations + 1) % iterationsPerCall) === 0)
    (Reflect.get(globalThis, loopHook) as (() => void) | undefined)?.();
}

/**
 * Makes the body of each loop begin with a call of {@link onIteration}. The call is a prefix without braces, so that a lesson's
 * listing can leave it out: see `course/listings/class-source.ts`.
 */
export function hookLoops(script: MagicString, program: Program): void {
  const hook = ({ body }: { readonly body: Node }): void =>
    void script.appendLeft(body.start, ` if(${kernelGlobal}.onIteration());else `);
  walk(program, {
    ForStatement: hook,
    ForInStatement: hook,
    ForOfStatement: hook,
    WhileStatement: hook,
    DoWhileStatement: hook,
  });
}
