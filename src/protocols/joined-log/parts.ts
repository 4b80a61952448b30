import {
  answerClients,
  emptyArray,
  isAbove,
  itemAt,
  withItem,
  withoutItem,
  type Answer,
  type Ballot,
  type ClientCommand,
  type StateMachine,
} from "../core/index.ts";
import {
  blank,
  commandsIn,
  execute,
  noOp,
  defaultRules,
  type NodeState,
  type Slot,
  type SlotProposal,
  type Value,
} from "../multi-paxos/index.ts";
import {
  acceptorRole,
  proposerRole,
  type AcceptorRole,
  type AcceptorState,
  type ProposerRole,
} from "../single-decree/index.ts";
import type { Campaign, Disk, ReplicaState } from "./vocabulary.ts";

/** The roles from which the log is assembled, with the interfaces of the exercises in lessons 02 and 05. */
export interface Parts<S = unknown, C = unknown, R = unknown> {
  readonly acceptor: AcceptorRole<Value<C>>;
  readonly proposer: ProposerRole<Value<C>>;
  readonly leader: LeaderPart<C>;
  readonly replica: ReplicaPart<S, C, R>;
}

export interface LeaderPart<C = unknown> {
  /** The values that a new leader proposes from slot `from` onwards, given the promises and its clients' commands. */
  readonly valuesToPropose: (
    promises: readonly (readonly SlotProposal<C>[])[],
    from: Slot,
    own: readonly ClientCommand<C>[],
  ) => readonly Value<C>[];
  firstSlotToPrepare(state: NodeState<never, C, never>): Slot;
  reports(state: NodeState<never, C, never>, from: Slot): readonly SlotProposal<C>[];
}

export interface ReplicaPart<S = unknown, C = unknown, R = unknown> {
  initial(service: StateMachine<S, C, R>): ReplicaState<S, C, R>;
  onChosen(
    state: ReplicaState<S, C, R>,
    slot: Slot,
    value: Value<C>,
    service: StateMachine<S, C, R>,
  ): ReplicaStep<S, C, R>;
  onAsked(state: ReplicaState<S, C, R>, asked: ClientCommand<C>): ReplicaStep<S, C, R>;
}

export interface ReplicaStep<S = unknown, C = unknown, R = unknown> {
  readonly state: ReplicaState<S, C, R>;
  readonly answers: readonly Answer<R>[];
}

/** The course's reference implementation of each part. */
export function courseParts<S, C, R>(): Parts<S, C, R> {
  const { asksFrom, reports } = defaultRules<never, C, never>();
  return {
    acceptor: acceptorRole(),
    proposer: proposerRole(),
    leader: { valuesToPropose, firstSlotToPrepare: asksFrom, reports },
    replica: {
      initial: (service) => ({ replica: blank(service), chosen: emptyArray, waiting: emptyArray }),
      onChosen,
      onAsked: (state, asked) =>
        answer({ ...state, waiting: withItem(state.waiting, asked.client, asked) }, [asked]),
    },
  };
}

/**
 * Builds a new leader's proposals. It adopts the highest-numbered proposal in each reported slot (rule P2c of *Paxos Made
 * Simple*), fills the gaps with no-ops, and appends the clients' commands.
 */
function valuesToPropose<C>(
  promises: readonly (readonly SlotProposal<C>[])[],
  from: Slot,
  own: readonly ClientCommand<C>[],
): readonly Value<C>[] {
  const highest = new Map<Slot, SlotProposal<C>>();
  for (const report of promises.flat()) {
    if (isAbove(report.ballot, highest.get(report.slot)?.ballot ?? null)) highest.set(report.slot, report);
  }
  const end = Math.max(from, ...[...highest.keys()].map((slot) => slot + 1));
  const adopted = Array.from({ length: end - from }, (_, index) => highest.get(from + index)?.value ?? noOp);
  return [...adopted, ...own.map((command): Value<C> => ({ kind: "commands", commands: [command] }))];
}

function onChosen<S, C, R>(
  before: ReplicaState<S, C, R>,
  slot: Slot,
  value: Value<C>,
  service: StateMachine<S, C, R>,
): ReplicaStep<S, C, R> {
  if (slot < before.replica.next) return { state: before, answers: [] };
  let step: ReplicaStep<S, C, R> = {
    state: { ...before, chosen: withItem(before.chosen, slot, value) },
    answers: [],
  };
  for (;;) {
    const { replica, chosen } = step.state;
    const ready = itemAt(chosen, replica.next);
    if (ready === null) return step;
    const after = {
      ...step.state,
      replica: execute(replica, ready, service).replica,
      chosen: withoutItem(chosen, replica.next),
    };
    const { state, answers } = answer(after, commandsIn(ready));
    step = { state, answers: [...step.answers, ...answers] };
  }
}

/** Replies to those of the clients whose pending command has been executed. */
function answer<S, C, R>(
  before: ReplicaState<S, C, R>,
  clients: readonly { readonly client: number }[],
): ReplicaStep<S, C, R> {
  const { state, effects } = answerClients(before, before.replica.sessions, clients);
  const answers = effects.map(({ decision: { client, sequence, result } }) => ({ client, sequence, result }));
  return { state, answers };
}

/** The acceptor's persistent state for all slots. */
export type Memory<C = unknown> = Pick<Disk<C>, "promised" | "log">;

/** The state that a node recovers from stable storage after a crash. */
export interface Recovered<C = unknown> extends Memory<C> {
  /** The proposer must not reuse any ballot up to this one. */
  readonly highest: Ballot | null;
  /** The values of slots 0, 1, 2 and so on, which the replica executes again. */
  readonly replay: readonly Value<C>[];
}

/**
 * The glue between the parts, which adapts the single-decree acceptor and proposer to a log with one decision per slot.
 * Students write these functions in the exercise `capstone`.
 */
export interface Joints<C = unknown> {
  /** The state that the single-decree acceptor is given for a slot. */
  readonly acceptorAt: (memory: Memory<C>, slot: Slot) => AcceptorState<Value<C>>;
  /** Stores the acceptor's new state for a slot in the node's memory. */
  readonly withAcceptor: (memory: Memory<C>, slot: Slot, state: AcceptorState<Value<C>>) => Memory<C>;
  /**
   * The values that a new leader proposes, one per slot, starting with the campaign's slot.
   *
   * @param first - the value that its proposer has picked for the campaign's slot.
   * @param own - the commands of its clients.
   */
  readonly proposals: (
    campaign: Campaign<C>,
    first: Value<C>,
    own: readonly ClientCommand<C>[],
    valuesToPropose: LeaderPart<C>["valuesToPropose"],
  ) => readonly Value<C>[];
  readonly recovered: (disk: Disk<C>) => Recovered<C>;
}

/** The reference implementation of the glue between the parts. */
export function defaultJoints<C>(): Joints<C> {
  return { acceptorAt, withAcceptor, proposals, recovered };
}

/** All slots share one promise, but each has its own accepted proposal. */
function acceptorAt<C>({ promised, log }: Memory<C>, slot: Slot): AcceptorState<Value<C>> {
  return { promised, accepted: itemAt(log, slot) };
}

function withAcceptor<C>(
  { log }: Memory<C>,
  slot: Slot,
  { promised, accepted }: AcceptorState<Value<C>>,
): Memory<C> {
  if (accepted === itemAt(log, slot)) return { promised, log };
  return { promised, log: accepted === null ? withoutItem(log, slot) : withItem(log, slot, accepted) };
}

function proposals<C>(
  { slot, promises }: Campaign<C>,
  first: Value<C>,
  own: readonly ClientCommand<C>[],
  valuesToPropose: LeaderPart<C>["valuesToPropose"],
): readonly Value<C>[] {
  const reports = promises.map(({ accepted }) => accepted);
  return [first, ...valuesToPropose(reports, slot + 1, own)];
}

function recovered<C>({ promised, log, highest, chosen }: Disk<C>): Recovered<C> {
  const replay: Value<C>[] = [];
  for (let value = itemAt(chosen, 0); value !== null; value = itemAt(chosen, replay.length))
    replay.push(value);
  return { promised, log, highest, replay };
}
