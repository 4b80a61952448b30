// Wrappers that give a correct server an unusual but legal habit. None of them may cause a false alarm.
import type { ServerFactory } from "../../../src/tools/projects/index.ts";
import {
  choose,
  milliseconds,
  seconds,
  type Context,
  type Effect,
  type Input,
  type ProtocolTypes,
  type Transition,
} from "../../../src/protocols/core/index.ts";
import { correctSolutions, type CorrectSolution } from "./solutions/index.ts";

type AnyEffect = Effect<ProtocolTypes>;
type AnyInput = Input<ProtocolTypes>;

interface Step<Own> {
  readonly own: Own;
  readonly input: AnyInput;
  readonly context: Context;
  readonly servers: number;
  /** Lets the wrapped server take a step, and returns its effects. */
  readonly pass: (input: AnyInput) => readonly AnyEffect[];
}

/** Wraps a server in a layer with a state of its own. */
const layer =
  <Own>(initial: Own, handle: (step: Step<Own>) => readonly [Own, readonly AnyEffect[]]) =>
  (server: ServerFactory): ServerFactory =>
  (options) => {
    const protocol = server(options);
    return {
      name: protocol.name,
      initial: (self) => [initial, protocol.initial(self)],
      step(state, input, context): Transition<ProtocolTypes> {
        let [own, inner] = state as [Own, unknown];
        const pass = (passed: AnyInput): readonly AnyEffect[] => {
          const transition = protocol.step(inner, passed, context);
          inner = transition.state;
          return transition.effects;
        };
        const [next, effects] = handle({ own, input, context, servers: options.servers, pass });
        return { state: [next, inner], effects };
      },
    };
  };

const setTimer = (timer: string, after: number): AnyEffect => ({
  kind: "set-timer",
  timer,
  after: { min: after, max: after },
});

const scaled = (effect: AnyEffect, factor: number): AnyEffect =>
  effect.kind === "set-timer"
    ? { ...effect, after: { min: factor * effect.after.min, max: factor * effect.after.max } }
    : effect;

const variants = {
  "slow timers": layer(null, ({ input, pass }) => [null, pass(input).map((effect) => scaled(effect, 3))]),

  "an exponential back-off": layer(0, ({ own, input, pass }) => {
    const effects = pass(input);
    const isRandomised = (effect: AnyEffect): boolean =>
      effect.kind === "set-timer" && effect.after.min < effect.after.max;
    const hasWritten = effects.some(({ kind }) => kind === "persist");
    const failures = input.kind === "timer" ? own + Number(effects.some(isRandomised)) : hasWritten ? 0 : own;
    return [
      failures,
      effects.map((effect) => (isRandomised(effect) ? scaled(effect, 2 ** failures) : effect)),
    ];
  }),

  "one tick and deadlines from the clock": layer<Readonly<Record<string, number>>>(
    {},
    ({ own, input, context, pass }) => {
      const deadlines = new Map(Object.entries(own));
      const due =
        input.kind === "timer" ? [...deadlines].find(([, at]) => at <= context.now)?.[0] : undefined;
      if (due !== undefined) deadlines.delete(due);
      const effects =
        input.kind !== "timer" ? pass(input) : due === undefined ? [] : pass({ kind: "timer", timer: due });
      for (const effect of effects) {
        if (effect.kind === "cancel-timer") deadlines.delete(effect.timer);
        if (effect.kind !== "set-timer") continue;
        const { min, max } = effect.after;
        deadlines.set(
          effect.timer,
          context.now + min + Math.round(choose(context, [0, 0.2, 0.4, 0.6, 0.8, 1]) * (max - min)),
        );
      }
      const tick = input.kind === "message" ? [] : [setTimer("tick", milliseconds(20))];
      return [
        Object.fromEntries(deadlines),
        [...effects.filter(({ kind }) => !kind.endsWith("timer")), ...tick],
      ];
    },
  ),

  "batches of calls, and an idle timer": layer<readonly AnyInput[]>([], ({ own, input, servers, pass }) => {
    if (input.kind === "start") return [own, [...pass(input), setTimer("idle", seconds(600))]];
    if (input.kind === "timer" && input.timer === "idle") return [own, []];
    if (input.kind === "timer" && input.timer === "batch") return [[], own.flatMap(pass)];
    if (input.kind !== "message" || input.from < servers) return [own, pass(input)];
    return [[...own, input], own.length === 0 ? [setTimer("batch", milliseconds(20))] : []];
  }),

  "messages to itself": layer(null, ({ input, context: { self }, pass }) => {
    if (input.kind !== "message") return [null, pass(input)];
    return [
      null,
      input.from === self ? pass(input.message as AnyInput) : [{ kind: "send", to: self, message: input }],
    ];
  }),

  "every timed message sent three times": layer(null, ({ input, pass }) => [
    null,
    pass(input).flatMap((effect) =>
      effect.kind === "send" && input.kind === "timer" ? [effect, effect, effect] : [effect],
    ),
  ]),
};

export const variantsOfReferences: readonly CorrectSolution[] = correctSolutions
  .filter(({ name }) => name.startsWith("the reference"))
  .flatMap(({ project, name, server }) =>
    Object.entries(variants).map(([habit, wrap]) => ({
      project,
      name: `${name} with ${habit}`,
      server: wrap(server),
    })),
  );
