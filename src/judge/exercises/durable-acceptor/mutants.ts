import { sameBallot, sameData } from "../../../protocols/core/index.ts";
import { unchangedStub, variationsOf, type NamedSolution } from "../../core/exercise.ts";
import {
  accepting as wrongVotes,
  changesOf,
  isNack,
  reference as plain,
  saying,
  writes,
  writesLast,
  writesNothing,
  type Effects,
  type Role,
  type State,
  type Step,
} from "../acceptor/mutants/accepting.ts";
import { promising as wrongPromises, published } from "../acceptor/mutants/promising.ts";
import type { AcceptorModule } from "../acceptor/port.ts";
import type { DurableModule } from "./port.ts";

/** The plain acceptor writes a repeated vote again; this one does not. */
export const reference: Role = {
  ...plain,
  onAccept(state, from, message, learners) {
    const step = plain.onAccept(state, from, message, learners);
    const isRepeated = state.accepted !== null && sameBallot(state.accepted.ballot, message.ballot);
    return isRepeated ? saying(step, writesNothing) : step;
  },
};

const writesFirst = (effects: Effects, state: State): Effects => [
  { kind: "persist", value: state },
  ...writesNothing(effects),
];

/** Acceptors that differ from the reference, by their names. */
export const durable = (changes: Readonly<Record<string, Partial<Role>>>) =>
  variationsOf(reference, changes, (role): DurableModule => ({ durableAcceptor: () => role }));

const { whenPreparing, whenAccepting } = changesOf(reference);

/** Changes both steps in the same way. */
const always = (change: Parameters<typeof whenPreparing>[0]): Partial<Role> => ({
  ...whenPreparing(change),
  ...whenAccepting(change),
});

const stub: Partial<Role> = {
  ...whenPreparing((effects, before, after) =>
    effects.some(isNack)
      ? writesFirst(effects, after)
      : [...writesNothing(effects), { kind: "persist", value: before }],
  ),
  ...whenAccepting((effects, _, after) =>
    effects.some(isNack)
      ? writesFirst(effects, after)
      : [...writesNothing(effects), { kind: "persist", value: { ...after, promised: null } }],
  ),
};

/** Mistakes in the use of the disk. */
const diskMutants = durable({
  [unchangedStub]: stub,
  "replies before it persists": always(writesLast),
  "sends a promise before it persists": whenPreparing(writesLast),
  "persists after the first accepted message": whenAccepting((effects) => {
    const [write, first, ...rest] = effects;
    return write?.kind === "persist" && first !== undefined ? [first, write, ...rest] : effects;
  }),
  "does not persist its promise": whenPreparing(writesNothing),
  "does not persist the proposal that it accepts": whenAccepting(writesNothing),
  "persists a promise without the proposal that it has accepted": whenPreparing(
    writes((value) => ({ ...value, accepted: null })),
  ),
  "persists an accepted proposal without the promise": whenAccepting(
    writes((value) => ({ ...value, promised: null })),
  ),
  "persists its old state instead of the new one": always((effects, before) => writes(() => before)(effects)),
  "raises its promise in memory but not on disk when it accepts": whenAccepting((effects, { promised }) =>
    writes((value) => ({ ...value, promised }))(effects),
  ),
  "does not persist a proposal whose ballot it has already promised": whenAccepting(
    (effects, { promised }, state) =>
      promised !== null && state.promised !== null && sameBallot(promised, state.promised)
        ? writesNothing(effects)
        : effects,
  ),
  "persists an accepted proposal only if its value has changed": whenAccepting(
    (effects, { accepted }, state) =>
      accepted?.value === state.accepted?.value ? writesNothing(effects) : effects,
  ),
  "persists only one promise per round": whenPreparing((effects, { promised }, state) =>
    promised?.round === state.promised?.round ? writesNothing(effects) : effects,
  ),
  "ignores a proposal whose value is the empty string": {
    onAccept: (state, from, message, learners) =>
      message.value === "" ? { state, effects: [] } : reference.onAccept(state, from, message, learners),
  },
  "persists only one accepted proposal per round": whenAccepting((effects, { accepted }, state) =>
    accepted?.ballot.round === state.accepted?.ballot.round ? writesNothing(effects) : effects,
  ),
  "persists only the first proposal that it accepts": whenAccepting((effects, { accepted }) =>
    accepted === null ? effects : writesNothing(effects),
  ),
  "persists in every step": always((effects, _, after) => writesFirst(effects, after)),
  "persists when it refuses": always((effects, _, after) =>
    effects.some(isNack) ? writesFirst(effects, after) : effects,
  ),
  "persists again when an accept is duplicated": whenAccepting((effects, _, after) =>
    effects.some(isNack) ? effects : writesFirst(effects, after),
  ),
  "persists once for each learner": whenAccepting((effects, _, state) =>
    effects.flatMap((effect): Effects =>
      effect.kind === "send" &&
      effect.message.kind === "accepted" &&
      effects.some(({ kind }) => kind === "persist")
        ? [{ kind: "persist", value: state }, effect]
        : [effect],
    ),
  ),
  "accepts and persists every proposal, whatever it has promised": {
    onAccept: (state, from, message, learners) =>
      reference.onAccept({ ...state, promised: null }, from, message, learners),
  },
});

/** Wraps an acceptor so that it uses its disk correctly: it persists only a changed state, once, before it sends anything. */
export const sparing = ({ name, module }: NamedSolution<AcceptorModule>): NamedSolution<DurableModule> => {
  const role = module.acceptorRole();
  const spare = (before: State, { state, effects }: Step): Step => {
    // A custom state may have neither of these fields.
    const known = (whole: State): unknown => {
      const { promised, accepted } = whole;
      return promised === undefined ? whole : [promised, accepted?.ballot, accepted?.value];
    };
    const isKnown = sameData(known(before), known(state));
    return {
      state,
      effects: [...(isKnown ? [] : [{ kind: "persist" as const, value: state }]), ...writesNothing(effects)],
    };
  };
  return {
    name,
    module: {
      durableAcceptor: () => ({
        initial: role.initial,
        onPrepare: (state, ...question) => spare(state, role.onPrepare(state, ...question)),
        onAccept: (state, ...question) => spare(state, role.onAccept(state, ...question)),
      }),
    },
  };
};

/** The mistakes in the use of the disk, followed by acceptors that use it correctly but make mistakes in the protocol. */
export const mutants: readonly NamedSolution<DurableModule>[] = [
  ...diskMutants,
  ...[...wrongVotes, ...wrongPromises, ...published].map(sparing),
];
