import type {
  Effect,
  Execute,
  Input,
  NodeId,
  Property,
  Protocol,
  StateMachine,
  Time,
  Transition,
  ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { LogLens } from "../../protocols/properties/index.ts";
import { simulate, type Run, type Setup } from "../../engine/sim/index.ts";
import type { Scene } from "../../figures/scene/index.ts";
import { setTimer } from "./effects.ts";
import type { ClusterSnapshot } from "./script-writer.ts";
import { committee } from "./wards.ts";

type HasMessageKind = ProtocolTypes & { readonly message: { readonly kind: string } };

/** Wraps a protocol so that only the effects that satisfy `isKept` take place. */
export const filterEffects = <V extends ProtocolTypes>(
  isKept: (effect: Effect<V>, self: NodeId) => boolean,
  protocol: Protocol<V>,
): Protocol<V> => ({
  ...protocol,
  step(state, input, context) {
    const { state: next, effects } = protocol.step(state, input, context);
    return { state: next, effects: effects.filter((effect) => isKept(effect, context.self)) };
  },
});

/** Wraps a protocol so that messages of the given kinds are never sent. */
export const withoutMessages = <V extends HasMessageKind>(
  kinds: readonly string[],
  protocol: Protocol<V>,
): Protocol<V> =>
  filterEffects((effect) => effect.kind !== "send" || !kinds.includes(effect.message.kind), protocol);

export interface StartingState<V extends ProtocolTypes> extends ClusterSnapshot<V> {
  /** For each node, the timers that are pending at the start, and how soon each fires. */
  readonly pendingTimers?: Readonly<Partial<Record<NodeId, Partial<Record<V["timer"], Time>>>>>;
  /** The time on the nodes' clocks at the start. */
  readonly clock?: Time;
}

/**
 * Wraps a protocol so that its nodes start from the given states, disks and timers. A node that restarts
 * later recovers from its disk as usual.
 */
export function startingFrom<V extends ProtocolTypes>(
  protocol: Protocol<V>,
  { states, disks, pendingTimers = {}, clock = 0 }: StartingState<V>,
): Protocol<V> {
  return {
    ...protocol,
    initial: (node) => states[node] ?? protocol.initial(node),
    step(state, input: Input<V>, { self, now, choose }): Transition<V> {
      const context = { self, now: now + clock, choose };
      if (input.kind !== "start") return protocol.step(state, input, context);
      if (input.persisted !== null) return protocol.step(protocol.initial(self), input, context);
      const disk = disks[self] ?? null;
      const timers = Object.entries(pendingTimers[self] ?? {}) as readonly (readonly [V["timer"], Time])[];
      return {
        state,
        effects: [
          // Persist the disk again, so that observers of the run can see it.
          ...(disk === null ? [] : [{ kind: "persist" as const, value: disk }]),
          ...timers.map(([timer, after]): Effect<V> => {
            return setTimer(timer, after);
          }),
        ],
      };
    },
  };
}

/**
 * A fund that starts at 500 crore. Its commands are readable strings, such as `pay 120` or `how much is
 * left?`
 */
export const till: StateMachine<number, string, string> = {
  name: "till",
  initial: 500,
  apply(balance, command) {
    const amount = parseAmount(command);
    return amount === 0
      ? { state: balance, result: `${balance} crore` }
      : { state: balance - amount, result: "paid" };
  },
};

const parseAmount = (command: string): number => Number(/^pay (\d+)$/.exec(command)?.[1] ?? 0);

export const tillRequest = (client: number, command: string): Execute<string> => ({
  kind: "execute",
  client,
  sequence: 0,
  command,
});

/** The types shared by all protocols that replicate `till`, the fund. */
export interface Till extends ProtocolTypes {
  readonly request: { readonly kind: string; readonly client?: number; readonly command?: string };
  readonly decision: { readonly kind: string; readonly client?: number; readonly result?: string };
}

interface TillMemory {
  /** Each client's command, and the total that had been paid when it was submitted. */
  readonly asked: Readonly<Record<number, { readonly command: string; readonly paid: number }>>;
  readonly paid: number;
  readonly problem: string | null;
}

/**
 * No stale reads: a balance must reflect every payment that was acknowledged before the read was submitted.
 */
export const freshAnswers: Property<Till, TillMemory> = {
  name: "fresh answers",
  initial: { asked: {}, paid: 0, problem: null },
  watches: ["request", "decide"],
  observe(memory, _, event) {
    if (event.kind === "request") {
      const { client, command } = event.request;
      if (client === undefined || command === undefined || client in memory.asked) return memory;
      return { ...memory, asked: { ...memory.asked, [client]: { command, paid: memory.paid } } };
    }
    if (event.kind !== "decide") return memory;
    const { client, result } = event.decision;
    const asked = client === undefined ? undefined : memory.asked[client];
    if (asked === undefined || result === undefined) return memory;
    if (result === "paid") return { ...memory, paid: memory.paid + parseAmount(asked.command) };
    const balance = till.initial - asked.paid;
    if (Number.parseInt(result) <= balance) return memory;
    return {
      ...memory,
      problem: `A client reads “${result}”, although the balance had fallen to ${balance} crore before it asked`,
    };
  },
  violation: ({ problem }) => problem,
};

interface Applied {
  readonly node: NodeId;
  readonly what: string;
}

/** Checks that no two nodes apply different commands at the same log position, and words any violation for learners. */
export function sameLog<V extends ProtocolTypes>(
  lens: LogLens<V>,
  position: { readonly name: "Slot" | "Index"; readonly first: 0 | 1 },
): Property<V, { readonly log: Readonly<Record<number, Applied>>; readonly problem: string | null }> {
  return {
    name: "log agreement",
    initial: { log: {}, problem: null },
    watches: ["decide"],
    observe(memory, node, event) {
      const seen = event.kind === "decide" ? lens(event.decision) : null;
      if (seen?.kind !== "applied") return memory;
      const { slot, executed } = seen;
      const commands = executed as readonly { readonly command?: string }[];
      const description = commands.map(({ command }) => `“${command}”`).join(" and ") || "a no-op";
      const known = memory.log[slot];
      if (known === undefined)
        return { ...memory, log: { ...memory.log, [slot]: { node, what: description } } };
      if (known.what === description || memory.problem !== null) return memory;
      const [earlier, later] = [known, { node, what: description }].map(
        (entry) => `${entry.what} in ${committee[entry.node]}`,
      );
      return {
        ...memory,
        problem: `${position.name} ${slot + position.first} holds ${earlier}, and ${later}`,
      };
    },
    violation: ({ problem }) => problem,
  };
}

/**
 * The run and the options of a scene, to be spread into `player(...turn)`. Scenes are defined here rather than in the lesson,
 * where their code would give away the answer.
 */
export type YourTurn<V extends ProtocolTypes> = readonly [run: Run<V>, options: Omit<Scene<V>, "run">];

/**
 * Runs `setup`, and returns a protocol whose nodes start in its final states. Pending timers are discarded.
 */
export function resumed<V extends ProtocolTypes>(
  setup: Setup<V> & { readonly untilTime: Time },
  protocol = setup.protocol,
): Protocol<V> {
  const { states } = simulate({ ...setup, trace: "off" });
  const fresh = states.map((state, node) => state ?? protocol.initial(node));
  return startingFrom(protocol, { states: fresh, disks: [], clock: setup.untilTime });
}
