// A model of PBFT that is small enough to search through several view changes.
import { formatCount, formatList, pluralise } from "../../text/index.ts";
import { byzantineGroup, unauthenticated, type Envelope } from "../byzantine/index.ts";
import { committee, SettingError } from "../core/family.ts";
import {
  itemsFrom,
  milliseconds,
  nodes,
  sameData,
  unchanged,
  type Effect,
  type Input,
  type NodeId,
  type Property,
  type Protocol,
  type Transition,
} from "../core/index.ts";
import type { Model, Sometimes } from "../core/model.ts";
import { among, logAgreement } from "../properties/index.ts";
import {
  digestOfBatch,
  keysOf,
  type Batch,
  type Commit,
  type NewView,
  type Prepare,
  type Prepared,
  type PrePrepare,
  type View,
  type ViewChange,
} from "./messages.ts";
import { resolutionBook, type ResolutionPbft as V } from "./model.ts";
import { pbft } from "./node.ts";
import { logEventIn } from "./observers.ts";
import { phrasesKnowing } from "./phrases.ts";
import { entryAt, primaryOf, withEntry, withReplica } from "./replica.ts";
import { soundRules } from "./rules.ts";
import type { NodeState, Rules, Verifier } from "./vocabulary.ts";

interface Bounds {
  /** The views that begin, in ascending order. They must all have the same primary. */
  readonly views: readonly View[];
  /** The number of sequence numbers, by default 1. */
  readonly numbers?: number;
  /** The number of faulty replicas, by default 1. */
  readonly faults?: number;
  /** The number of replicas, by default 3f + 1. Any other number is limited to a single view. */
  readonly replicas?: number;
}

interface Setup extends Verifier<string> {
  readonly views: readonly View[];
  readonly sequences: readonly number[];
  readonly primary: NodeId;
  /** The faulty backups, for which the primary speaks. */
  readonly accomplices: readonly NodeId[];
  readonly correct: readonly NodeId[];
  /** Whether runs are confined as {@link arrives} describes. */
  readonly isConfined: boolean;
}

/**
 * A model of PBFT with these rules, in which every view that begins has the same faulty primary. It equivocates, withholds
 * certificates, assembles others from the prepares that it has seen, and begins a view with any requests that `isJustified`
 * lets through. It signs only for the faulty replicas, so signatures are not checked. There are no checkpoints, and
 * with several views each has a fixed quorum.
 */
export function faultyPrimaryModel(
  rules: Partial<Rules<string>>,
  { views, numbers = 1, faults = 1, replicas = 3 * faults + 1 }: Bounds,
): Model<V> {
  const group = byzantineGroup(replicas, faults);
  const [primary, ...others] = new Set(views.map((view) => primaryOf(view, group)));
  if (primary === undefined || others.length > 0)
    throw new SettingError(`The views must have the same primary, as views 0 and ${group.nodes} do.`);
  if (views.length > 1 && replicas !== 3 * faults + 1)
    throw new SettingError(`Several views need exactly ${3 * faults + 1} replicas, not ${replicas}.`);
  const backups = nodes(group.nodes).filter((node) => node !== primary);
  const correct = backups.slice(0, replicas - faults);
  const setup: Setup = {
    group,
    keys: keysOf(unauthenticated),
    logSize: Infinity,
    rules: { ...soundRules(), ...rules },
    views,
    sequences: nodes(numbers).map((index) => index + 1),
    primary,
    accomplices: backups.slice(correct.length),
    correct,
    isConfined: views.length > 1,
  };
  const replica = correctReplica(setup);
  return {
    protocol: {
      name: "PBFT with a faulty primary",
      phrases: phrasesKnowing([...batches, []].map((batch) => prePrepareOf(0, 1, batch, setup))),
      initial: (self) => (correct.includes(self) ? replica.initial(self) : holding([])),
      step(state, input, context) {
        if (setup.accomplices.includes(context.self)) return unchanged(state);
        const after =
          context.self === primary ? primaryStep(state, input, setup) : replica.step(state, input, context);
        return {
          ...after,
          effects: after.effects.filter((effect) => effect.kind !== "send" || arrives(effect, setup)),
        };
      },
    },
    nodes: nodes(group.nodes).map((node) => [...committee, "Worli", "Malad"][node] ?? `node ${node}`),
    properties: [
      among(
        correct,
        logAgreement<V>(logEventIn, (slot) => `at sequence number ${slot + 1}`),
      ),
      ...(views.length === 1 ? [among(correct, onePreparedRequest)] : []),
    ],
    sometimes: [
      ...views.map((view) => executedIn(view, numbers)),
      ...(numbers > 1 && views.length > 1 ? [gapFilled] : []),
    ],
    network: { kind: "set" },
    deadMessages: "kept",
    within: {
      name:
        `${pluralise(views.length, "view")} ${formatList(views.map(String))}, with 2 requests, ${formatCount(numbers, "sequence number")} and no checkpoints` +
        (setup.isConfined
          ? `; in each view, each replica is offered a fixed request, and only ${faults + 1} fixed correct replicas receive votes`
          : ""),
    },
  };
}

const batches: readonly Batch<string>[] = ["drains", "pumps"].map((operation, client) => [
  { kind: "request", operation, timestamp: 0, client, proxy: 0, seal: 0 },
]);

function prePrepareOf(
  view: View,
  sequence: number,
  batch: Batch<string>,
  { primary }: Setup,
): PrePrepare<string> {
  return {
    kind: "pre-prepare",
    view,
    sequence,
    digest: digestOfBatch(batch),
    batch,
    replica: primary,
    seal: 0,
  };
}

function votesFor<Kind>(kind: Kind, { view, sequence, digest }: PrePrepare, voters: readonly NodeId[]) {
  return voters.map((replica) => ({ kind, view, sequence, digest, replica, seal: 0 }));
}

function viewChangeOf(
  view: View,
  replica: NodeId,
  prepared: readonly Prepared<string>[],
): ViewChange<string> {
  return { kind: "view-change", view, stable: 0, checkpoints: [], prepared, replica, seal: 0 };
}

const send = (receivers: readonly NodeId[], messages: readonly V["message"][]): readonly Effect<V>[] =>
  messages.flatMap((message) => receivers.map((to) => ({ kind: "send" as const, to, message })));

/** Stands for every valid certificate of this pre-prepare, because it makes no difference who signed one. */
const certificateOf = <C>(prePrepare: PrePrepare<C>, { correct }: Setup): Prepared<C> => ({
  prePrepare,
  prepares: votesFor("prepare" as const, prePrepare, correct.slice(1)),
});

/** The f + 1 correct replicas that take part in a view. Those of successive views have only one in common. */
function membersOf(view: View, { views, correct, group }: Setup): readonly NodeId[] {
  return nodes(group.faults + 1).map(
    (index) => correct[(views.indexOf(view) * group.faults + index) % correct.length]!,
  );
}

/**
 * Confines each view to its members, and offers them the request that conflicts with the previous view's. If there is one
 * sequence number, the other replicas are offered the other request, so that the primary can misuse their prepares later.
 */
function arrives({ to, message }: Envelope<V["message"]>, setup: Setup): boolean {
  const { views, sequences, primary, isConfined } = setup;
  if (!isConfined || to === primary || !("view" in message)) return true;
  const isMember = membersOf(message.view, setup).includes(to);
  if (isVote(message)) return isMember && sequences.includes(message.sequence);
  if (!isMember && (sequences.length > 1 || message.view === views.at(-1))) return false;
  if (message.kind !== "pre-prepare") return true;
  const turn = views.indexOf(message.view) + message.sequence - (isMember ? 1 : 0);
  return message.digest === digestOfBatch(batches[turn % 2]!);
}

// The faulty primary

type Evidence = Prepare | ViewChange<string>;

/** The state of a faulty node, in the shape that `isFaultyState` recognises: the part of a quorum that it has collected. */
const holding = (memory: readonly Evidence[]) => ({ inner: null, memory }) as unknown as V["state"];

/** Collects one quorum at a time, in the order of the senders' ids. The network redelivers, so this reaches every quorum. */
function primaryStep(state: V["state"], input: Input<V>, setup: Setup): Transition<V> {
  if (input.kind === "start") return { state, effects: openingMessages(setup) };
  if (input.kind !== "message") return unchanged(state);
  const { memory } = state as unknown as { readonly memory: readonly Evidence[] };
  const [message, last] = [input.message as Evidence, memory.at(-1)];
  if (last && (subjectOf(last) !== subjectOf(message) || last.replica >= message.replica))
    return unchanged(state);
  const held = [...memory, message];
  const effects =
    message.kind === "prepare"
      ? claimsFrom(held as Prepare[], setup)
      : newViewsFrom(held as ViewChange<string>[], setup);
  // An unsuccessful quorum is dropped too, so that the primary can start on another.
  const isSpent = effects.length > 0 || held.length + setup.accomplices.length >= setup.group.quorum;
  return { state: holding(isSpent ? [] : held), effects };
}

const subjectOf = (message: Evidence): string =>
  message.kind === "prepare" ? `${message.view} ${message.sequence} ${message.digest}` : `${message.view}`;

/** The primary addresses its own view-change messages to itself. They include unproven claims, if the rules accept those. */
function openingMessages(setup: Setup): readonly Effect<V>[] {
  const { views, primary, correct } = setup;
  const claims = views
    .filter((view) => view > 0)
    .flatMap((view) => {
      const others = correct.map((replica) => viewChangeOf(view, replica, []));
      const unproven = batches
        .map((batch) =>
          viewChangeOf(view, primary, [
            { prePrepare: prePrepareOf(views[0]!, 1, batch, setup), prepares: [] },
          ]),
        )
        .filter((claim) => newViewsFrom([claim, ...others], setup).length > 0);
      return [viewChangeOf(view, primary, []), ...unproven];
    });
  return [...(views[0] === 0 ? ordersIn(0, [], setup) : []), ...send([primary], claims)];
}

/** The faulty replicas' votes for what a view carries over, and their pre-prepares and votes for the free sequence numbers. */
function ordersIn(view: View, carried: readonly PrePrepare<string>[], setup: Setup): readonly Effect<V>[] {
  const { sequences, primary, accomplices, correct } = setup;
  const support = (order: PrePrepare) => [
    ...votesFor("prepare" as const, order, accomplices),
    ...votesFor("commit" as const, order, [primary, ...accomplices]),
  ];
  const offers = sequences
    .filter((sequence) => carried.every((order) => order.sequence !== sequence))
    .flatMap((sequence) => batches.map((batch) => prePrepareOf(view, sequence, batch, setup)))
    .flatMap((message) =>
      send(
        correct.filter((to) => arrives({ to, message }, setup)),
        [message, ...support(message)],
      ),
    );
  return [...send(correct, carried.flatMap(support)), ...offers];
}

/** Claims that a request has prepared, if these prepares and those of the faulty replicas pass for a certificate. */
function claimsFrom(held: readonly Prepare[], setup: Setup): readonly Effect<V>[] {
  const { view, sequence, digest } = held[0]!;
  const batch = batches.find((batch) => digestOfBatch(batch) === digest) ?? [];
  const prePrepare = prePrepareOf(view, sequence, batch, setup);
  const prepares = [
    ...held,
    ...votesFor("prepare" as const, prePrepare, [setup.primary, ...setup.accomplices]),
  ];
  if (!setup.rules.isPrepared({ prePrepare, prepares }, setup.group)) return [];
  const claims = setup.views
    .filter((later) => later > view)
    .map((later) => viewChangeOf(later, setup.primary, [certificateOf(prePrepare, setup)]));
  return send([setup.primary], claims);
}

/**
 * The new-view messages that these view-change messages justify, in either order. Every backup would reach the same verdict, so
 * `isJustified` is applied here and the proof is left out, which makes messages with the same pre-prepares equal.
 */
function newViewsFrom(held: readonly ViewChange<string>[], setup: Setup): readonly Effect<V>[] {
  const { rules, primary, accomplices, correct } = setup;
  const { view } = held[0]!;
  const proof = [...held, ...accomplices.map((replica) => viewChangeOf(view, replica, []))];
  const messages = [proof, proof.toReversed()].flatMap((viewChanges) => {
    const due = rules
      .chosenBatches(viewChanges)
      .map(({ sequence, batch }) => prePrepareOf(view, sequence, batch, setup));
    return [due, [], ...batches.map((batch) => [prePrepareOf(view, 1, batch, setup)])]
      .map((prePrepares): NewView<string> => ({
        kind: "new-view",
        view,
        viewChanges,
        prePrepares,
        replica: primary,
        seal: 0,
      }))
      .filter((message) => rules.isJustified(message, setup))
      // A backup ignores a new-view message whose proof is empty.
      .map((message) => ({ ...message, viewChanges: [viewChangeOf(view, primary, [])] }));
  });
  const effects = messages.flatMap((message) => [
    ...send(correct, [message]),
    ...ordersIn(view, message.prePrepares, setup),
  ]);
  return effects.filter((effect, index) => effects.findIndex((other) => sameData(other, effect)) === index);
}

// The correct replicas

const timeout: Effect<V> = {
  kind: "set-timer",
  timer: "view change",
  after: { min: milliseconds(200), max: milliseconds(250) },
};

/** The library's replica, except that a timeout takes it straight to the next view of which it is a member. */
function correctReplica(setup: Setup): Protocol<V> {
  const { group, views, primary, correct } = setup;
  const rules = { ...setup.rules, isJustified: () => true };
  const protocol = pbft({ group, service: resolutionBook, authentication: unauthenticated, rules });
  const isNeeded = (effect: Effect<V>): boolean => {
    if (effect.kind !== "send") return effect.kind === "decide";
    const { to, message } = effect;
    if (to !== primary) return correct.includes(to) && isVote(message);
    return message.kind === "view-change" || (message.kind === "prepare" && message.view < views.at(-1)!);
  };
  return {
    ...protocol,
    step(state, input, context) {
      if (input.kind === "start") return { state, effects: views.at(-1)! > 0 ? [timeout] : [] };
      if (input.kind === "message" && isVote(input.message) && !isAwaited(state, input.message, setup))
        return unchanged(state);
      const next = views.find(
        (view) => view > state.replica.view && membersOf(view, setup).includes(context.self),
      );
      // The timer never stops, so that states do not differ in whether it runs.
      if (input.kind === "timer" && next === undefined) return { state, effects: [timeout] };
      const before = input.kind === "timer" ? withReplica(state, { view: next! - 1 }) : state;
      const after = protocol.step(before as V["state"], input, context);
      if (after.state.replica === state.replica) return unchanged(state);
      const { replica } = normalise(after.state, context.self, setup) as V["state"];
      return {
        state: { ...state, replica },
        effects: [
          { kind: "persist", value: replica },
          ...after.effects.filter(isNeeded),
          ...(input.kind === "timer" ? [timeout] : []),
        ],
      };
    },
  };
}

const isVote = (message: V["message"]): message is Prepare | Commit =>
  message.kind === "prepare" || message.kind === "commit";

/** Whether a vote can advance its entry now. One that is early will be delivered again. */
function isAwaited({ replica }: NodeState, vote: Prepare | Commit, { isConfined }: Setup): boolean {
  const { prePrepare, prepared } = entryAt(replica, vote.sequence);
  if (prePrepare === null || (isConfined && vote.digest !== prePrepare.digest)) return false;
  const isPrepared = prepared?.prePrepare.view === replica.view;
  if (vote.kind === "prepare") return !isPrepared;
  return (isPrepared || !isConfined) && vote.sequence === replica.current.sequence + 1;
}

/** Forgets what no later step reads, so that more states are equal. */
function normalise(state: NodeState, self: NodeId, setup: Setup): NodeState {
  let next = withReplica(state, { newView: null, viewChanges: [], lastOrdered: 0 });
  for (const { index, item } of itemsFrom(state.replica.log)) {
    const { prepared, committed, commits } = item;
    next = withEntry(next, index, {
      prepared: prepared && certificateOf(prepared.prePrepare, setup),
      ...(committed && {
        committed: { ...committed, commits: [] },
        commits: commits.filter(({ replica }) => replica === self),
      }),
      ...(!state.replica.isActive && { prePrepare: null, prepares: [], commits: [] }),
    });
  }
  return next;
}

// The properties

/** Section 4.2, for a model with a single view. A replica's commit shows what has prepared there. */
const onePreparedRequest: Property<
  V,
  { readonly digests: Readonly<Record<number, string>>; readonly problem: string | null }
> = {
  name: "one prepared request per view and sequence number",
  initial: { digests: {}, problem: null },
  watches: ["send"],
  observe(memory, node, event) {
    if (event.kind !== "send" || event.message.kind !== "commit") return memory;
    const { sequence, digest } = event.message;
    if ((memory.digests[sequence] ?? digest) === digest)
      return { ...memory, digests: { ...memory.digests, [sequence]: digest } };
    return {
      ...memory,
      problem: `different requests are prepared as number ${sequence} at node ${node} and at another correct replica`,
    };
  },
  violation: ({ problem }) => problem,
};

const executedIn = (view: View, sequence: number): Sometimes<V> => ({
  name: `sequence number ${sequence} is executed in view ${view}`,
  event: (_, event) =>
    event.kind === "persist" && entryAt(event.value, sequence).committed?.prePrepare.view === view,
});

const gapFilled: Sometimes<V> = {
  name: "the null request fills a gap",
  event: (_, event) =>
    event.kind === "decide" &&
    event.decision.kind === "executed" &&
    event.decision.digest === digestOfBatch([]),
};
