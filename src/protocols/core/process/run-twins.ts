import { sameData } from "../data/index.ts";
import type { NodeId } from "../nodes.ts";
import type { Context, Input, ProtocolTypes, Transition, Twins } from "../protocol.ts";
import { holdsInstance } from "./fields.ts";
import type { Fields } from "./notes.ts";
import type { Program } from "./program.ts";
import { quietly } from "./quietly.ts";
import { Twin } from "./twin.ts";

type V = ProtocolTypes;

/** The twins of the nodes in one run, which consists of the pure steps. */
export class RunTwins implements Twins {
  readonly #latest = new WeakMap<Program, Map<NodeId, { readonly twin: Twin; readonly state: unknown }>>();

  /** @throws TwinError */
  step(program: Program, state: Fields, input: Input<V>, context: Context): Transition<V> {
    const { self } = context;
    const latest = this.#latest.get(program) ?? this.#latest.set(program, new Map()).get(program)!;
    const last = latest.get(self);
    latest.delete(self);
    const isStart = input.kind === "start";
    const goesOn = !isStart && last !== undefined && sameData(last.state, state);
    // If an instance cannot be copied, the twin would share it with the pure step and change it a second time.
    if (holdsInstance(input) || (!goesOn && !isStart && holdsInstance(state)))
      return program.step(state, input, context);
    const twin = goesOn ? last.twin : new Twin(program, state);
    const { pure } = twin.compare(state, input, context, quietly);
    latest.set(self, { twin, state: pure.state });
    return { state: pure.state, effects: pure.effects };
  }
}
