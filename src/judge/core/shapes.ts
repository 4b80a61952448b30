import * as v from "valibot";
import type { Ballot, NodeId, SparseArray, TimerSpan } from "../../protocols/core/index.ts";
import type {
  AcceptedProposal,
  AcceptorState,
  AcceptorTransition,
  Decision,
  LearnerState,
  Message,
  ProposerState,
  ProposerTransition,
} from "../../protocols/single-decree/index.ts";
import type {
  ClientCommand,
  Membership,
  SlotProposal,
  Tenure,
  Value,
} from "../../protocols/multi-paxos/index.ts";

type Shape<T> = v.GenericSchema<unknown, T>;

/** A non-negative integer. */
export const whole = v.pipe(v.number(), v.integer(), v.minValue(0));

export const nodeIds: Shape<readonly NodeId[]> = v.array(whole);

export const ballot: Shape<Ballot> = v.object({ round: whole, node: whole });

const timerSpan: Shape<TimerSpan> = v.object({ min: whole, max: whole });

/** The values that the judge proposes: strings, and null, which is a value like any other. */
export const plan = v.nullable(v.string()) as Shape<string>;

/** Null as a proposed value, cast so that it can be used wherever a string can. */
export const nothing = null as unknown as string;

const setTimer = v.object({
  kind: v.literal("set-timer"),
  timer: v.literal("retry"),
  after: timerSpan,
});
const cancelTimer = v.object({ kind: v.literal("cancel-timer"), timer: v.literal("retry") });

/**
 * The state of a role. Any object is valid: the judge compares behaviour, not state.
 */
export const ownState = <State extends object>(): Shape<State> =>
  v.custom<State>(
    (value) => typeof value === "object" && value !== null && !("@value" in value),
    "an object",
  );

type Tree<T> = NonNullable<SparseArray<T>["root"]>;

/** A well-formed sparse array, as `withItem` and `withoutItem` build it, in which `itemAt` can find every item. */
export function sparseArray<T>(item: Shape<T>): Shape<SparseArray<T>> {
  const tree: Shape<Tree<T>> = v.lazy(() =>
    v.union([v.object({ items: branches(item) }), v.object({ trees: branches<Tree<T>>(tree) })]),
  );
  return v.pipe(
    v.object({ height: v.pipe(whole, v.maxValue(8)), root: v.nullable(tree) }),
    v.check(({ height, root }) => isOfHeight(root, height)),
  );
}

/** At most sixteen children, the last of which is not a hole. */
const branches = <T>(item: Shape<T>): Shape<readonly (T | null)[]> =>
  v.pipe(
    v.array(v.nullable(item)),
    v.maxLength(16),
    v.check((list) => list.at(-1) !== null),
  );

function isOfHeight<T>(tree: Tree<T> | null, height: number): boolean {
  if (tree === null) return true;
  if ("items" in tree) return height === 0;
  return height > 0 && tree.trees.every((child) => isOfHeight(child, height - 1));
}

const decision: Shape<Decision<string>> = v.object({ ballot, value: plan });

const proposal: Shape<AcceptedProposal<string>> = v.object({
  ballot,
  value: plan,
});

export const acceptorState = ownState<AcceptorState<string>>();

const message: Shape<Message<string>> = v.variant("kind", [
  v.object({ kind: v.literal("prepare"), ballot }),
  v.object({ kind: v.literal("promise"), ballot, accepted: v.nullable(proposal) }),
  v.object({ kind: v.literal("accept"), ballot, value: plan }),
  v.object({ kind: v.literal("accepted"), ballot, value: plan }),
  v.object({ kind: v.literal("chosen"), ballot, value: plan }),
  v.object({ kind: v.literal("nack"), ballot, promised: ballot }),
]);

/** What a role may do besides writing its own part of the disk. */
const otherEffects = [
  v.object({ kind: v.literal("send"), to: whole, message }),
  setTimer,
  cancelTimer,
  v.object({ kind: v.literal("decide"), decision }),
] as const;

export const acceptorTransition: Shape<AcceptorTransition<string>> = v.object({
  state: acceptorState,
  effects: v.array(
    v.variant("kind", [v.object({ kind: v.literal("persist"), value: acceptorState }), ...otherEffects]),
  ),
});

export const proposerState = ownState<ProposerState<string>>();

/** After a crash, the persisted fields are copied into a fresh state, so their class is irrelevant. */
const durableProposer = v.pipe(
  v.looseObject({ highest: v.nullable(ballot) }),
  v.transform(({ ...fields }) => {
    delete fields["@class"];
    return fields;
  }),
);

export const proposerTransition: Shape<ProposerTransition<string>> = v.object({
  state: proposerState,
  effects: v.array(
    v.variant("kind", [v.object({ kind: v.literal("persist"), value: durableProposer }), ...otherEffects]),
  ),
});

/** The solution may count votes in any way, so the judge reads only `learned`. */
export const learnerState = v.looseObject({
  learned: v.nullable(decision),
}) as Shape<object> as Shape<LearnerState<string>>;

/** Far above the slots of any exercise. */
const maxSlot = 2 ** 20;

export const slot: Shape<number> = v.pipe(whole, v.maxValue(maxSlot));

const clientCommand = <C>(command: Shape<C>): Shape<ClientCommand<C>> =>
  v.object({ client: v.pipe(whole, v.maxValue(maxSlot)), sequence: whole, command });

/** The values of a slot without membership changes. */
export const value = <C>(command: Shape<C>): Shape<Value<C>> =>
  v.variant("kind", [
    v.object({ kind: v.literal("no-op") }),
    v.object({ kind: v.literal("commands"), commands: v.array(clientCommand(command)) }),
  ]);

export const slotProposal = <C>(command: Shape<C>): Shape<SlotProposal<C>> =>
  v.object({ slot, ballot, value: value(command) });

const membership: Shape<Membership> = v.variant("kind", [
  v.object({ kind: v.literal("initial") }),
  v.object({ kind: v.literal("majority"), nodes: nodeIds }),
  v.object({ kind: v.literal("joint"), old: nodeIds, new: nodeIds }),
]);

export const tenure: Shape<Tenure> = v.object({
  number: whole,
  from: whole,
  membership,
});
