import type { Lies, Behaviour, Known } from "../../../protocols/byzantine/index.ts";
import { sameData, type Effect, type NodeId, type ProtocolTypes } from "../../../protocols/core/index.ts";
import type { Message as Votes } from "../../../protocols/naive-votes/index.ts";
import type { Message as Ballots } from "../../../protocols/single-decree/index.ts";
import { withKnown, type Says, liar } from "../../../protocols/byzantine/lying.ts";

/** Restricts the lies to messages of these kinds. */
export function onlyAbout<M extends { readonly kind: string }>(
  kinds: readonly M["kind"][],
  lies: Lies<M>,
): Lies<M> {
  const about = (message: M): boolean => kinds.includes(message.kind);
  return {
    reach: lies.reach,
    alternative: (message, known, self) => (about(message) ? lies.alternative(message, known, self) : null),
    inNameOf: (message, victim, self) => (about(message) ? lies.inNameOf(message, victim, self) : null),
    inRound: (message, by, self) => (about(message) ? lies.inRound(message, by, self) : null),
  };
}

/** Sends a lie to the listed nodes, and the truth to all others. */
export function equivocating<V extends ProtocolTypes>(
  lies: Lies<V["message"]>,
  toldOtherwise: readonly NodeId[],
): Behaviour<V, Known<V>> {
  return liar("equivocates", (to) => (toldOtherwise.includes(to) ? "lie" : "truth"), lies);
}

/** A conspiracy: the faulty nodes, and the nodes to which they all lie (`toldOtherwise`). */
export interface Plan {
  readonly faulty: readonly NodeId[];
  readonly toldOtherwise: readonly NodeId[];
}

/**
 * Several faulty nodes send the same lie to the same nodes. They send both versions to each other, so that each can
 * corroborate the others.
 */
export function colluding<V extends ProtocolTypes>(
  lies: Lies<V["message"]>,
  { faulty, toldOtherwise }: Plan,
): Behaviour<V, Known<V>> {
  const says = (to: NodeId, self: NodeId): Says => {
    if (to !== self && faulty.includes(to)) return "both";
    return toldOtherwise.includes(to) ? "lie" : "truth";
  };
  return liar("colludes", says, lies);
}

type Sends<V extends ProtocolTypes> = readonly Extract<Effect<V>, { readonly kind: "send" }>[];

/** Sends no messages at all or, if `towards` is given, none to those nodes. */
export function silent<V extends ProtocolTypes>(towards?: readonly NodeId[]): Behaviour<V, null> {
  const hears = (node: NodeId): boolean => towards !== undefined && !towards.includes(node);
  return {
    name: towards === undefined ? "is silent" : `is silent towards ${towards.join(" and ")}`,
    initial: null,
    act: (memory, { effects }) => ({
      memory,
      effects: effects.filter((effect) => effect.kind !== "send" || hears(effect.to)),
    }),
  };
}

/** The delayed messages, grouped by the input that caused them, oldest first. */
type Held<V extends ProtocolTypes> = readonly Sends<V>[];

/** Follows the protocol, but delays every message until this many further inputs have arrived. */
export function slow<V extends ProtocolTypes>(inputs: number): Behaviour<V, Held<V>> {
  if (!Number.isInteger(inputs) || inputs < 1) {
    throw new RangeError(
      `The argument of slow is a number of inputs, and must be a positive integer; got ${inputs}.`,
    );
  }
  const none: Held<V> = Array.from({ length: inputs }, () => []);
  return {
    name: "is slow",
    initial: none,
    act(held, { effects }) {
      const [due = [], ...rest] = held;
      const said = effects.filter((effect) => effect.kind === "send");
      const others = effects.filter((effect) => effect.kind !== "send");
      const isIdle = said.length === 0 && held.every((sends) => sends.length === 0);
      return { memory: isIdle ? held : [...rest, said], effects: [...others, ...due] };
    },
  };
}

/**
 * The lies of single-decree Paxos: an acceptor hides its vote or reports another value, and a proposer proposes another
 * value. Messages name no author, so no node can be impersonated.
 *
 * @param values - the values to substitute.
 */
export function paxosLies<T>(values: readonly T[]): Lies<Ballots<T>> {
  const other = (value: T): T | undefined => values.find((candidate) => !sameData(candidate, value));
  return {
    reach: 0,
    alternative(message) {
      switch (message.kind) {
        case "promise":
          return message.accepted === null ? null : { ...message, accepted: null };
        case "accept":
        case "accepted":
        case "chosen": {
          const value = other(message.value);
          return value === undefined ? null : { ...message, value };
        }
        case "prepare":
        case "nack":
          return null;
      }
    },
    inNameOf: () => null,
    inRound(message, by) {
      const ballot = { ...message.ballot, round: message.ballot.round + by };
      return { ...message, ballot };
    },
  };
}

/** The lies of the naive voting protocols, which substitute another value in a proposal, a vote or a result. */
export function voteLies<T>(values: readonly T[]): Lies<Votes<T>> {
  return {
    reach: 0,
    alternative(message) {
      const value = values.find((candidate) => !sameData(candidate, message.value));
      return value === undefined ? null : { ...message, value };
    },
    inNameOf: () => null,
    inRound: (message, by) => (message.kind === "result" ? null : { ...message, round: message.round + by }),
  };
}

/** Also sends a copy of each message in the name of each victim. */
export function forging<V extends ProtocolTypes>(
  lies: Lies<V["message"]>,
  victims: readonly NodeId[],
): Behaviour<V, null> {
  return withExtraMessages("forges", (message, self) =>
    victims.filter((victim) => victim !== self).map((victim) => lies.inNameOf(message, victim, self)),
  );
}

/** Also sends a copy of each message for a later view, round or ballot. */
export function inWrongRound<V extends ProtocolTypes>(lies: Lies<V["message"]>, by = 1): Behaviour<V, null> {
  return withExtraMessages("is in a wrong round", (message, self) => [lies.inRound(message, by, self)]);
}

/** Follows the protocol, and sends extra messages along with each real one. */
function withExtraMessages<V extends ProtocolTypes>(
  name: string,
  besides: (message: V["message"], self: NodeId) => readonly (V["message"] | null)[],
): Behaviour<V, null> {
  return {
    name,
    initial: null,
    act(memory, { self, effects }) {
      const made = new Map<V["message"], readonly V["message"][]>();
      const inventions = (message: V["message"]): readonly V["message"][] => {
        const before = made.get(message);
        if (before !== undefined) return before;
        const inventions = besides(message, self).filter((invention) => invention !== null);
        made.set(message, inventions);
        return inventions;
      };
      const sent = effects.flatMap((effect): readonly Effect<V>[] =>
        effect.kind === "send"
          ? [effect, ...inventions(effect.message).map((message) => ({ ...effect, message }))]
          : [effect],
      );
      return { memory, effects: sent };
    },
  };
}

interface ReplayMemory<V extends ProtocolTypes> {
  readonly known: Known<V>;
  /** A counter that selects the next message to replay and its receiver. */
  readonly turn: number;
}

/** The number of messages that a replaying node remembers. */
const reach = 32;

/** Follows the protocol, and on every input also replays an old message that it has sent or received. */
export function replaying<V extends ProtocolTypes>(to: readonly NodeId[]): Behaviour<V, ReplayMemory<V>> {
  return {
    name: "replays",
    initial: { known: [], turn: 0 },
    act({ known, turn }, { self, input, effects }) {
      const message = known[(turn * 7) % Math.max(1, known.length)];
      const receiver = to[turn % to.length];
      const isDue = message !== undefined && receiver !== undefined && receiver !== self;
      const again: readonly Effect<V>[] = isDue ? [{ kind: "send", to: receiver, message }] : [];
      const next = (turn + 1) % (reach * to.length);
      return {
        memory: { known: withKnown<V>(known, reach, input, effects), turn: next },
        effects: [...effects, ...again],
      };
    },
  };
}
