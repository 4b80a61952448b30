import {
  broadcast,
  isAbove,
  needsQuorums,
  unchanged,
  type Ballot,
  type Context,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type Transition,
  type Time,
} from "../core/index.ts";
import { markPure } from "../core/purity.ts";
import { acceptorRole } from "./acceptor.ts";
import { learnerRole, type LearnerState } from "./learner.ts";
import type { Chosen, Decision, Message, RoleTransition } from "./messages.ts";
import { singleDecreePhrases } from "./phrases.ts";
import { singleDecreePicture } from "./picture.ts";
import { proposerRole, type ProposerContext } from "./proposer.ts";
import { randomisedBackoff } from "./retry.ts";
import type { Configuration, PersistentState, NodeState, Roles, SingleDecree } from "./vocabulary.ts";
import type { Scheduled } from "../core/schedule.ts";

/**
 * Single-decree Paxos, in which a set of nodes agrees on one value and any node may propose (Leslie Lamport, *Paxos
 * Made Simple*, 2001, section 2).
 *
 * @example
 * const protocol = singleDecree<string>({ quorums: majority(nodes(3)) });
 */
export function singleDecree<V>(configuration: Configuration<V>): Protocol<SingleDecree<V>> {
  const { quorums } = configuration;
  const settings: Settings<V> = {
    quorums,
    learners: configuration.learners ?? quorums.acceptors,
    audience: configuration.audience ?? [],
    retry: configuration.retry ?? randomisedBackoff(),
    acceptor: acceptorRole(),
    proposer: proposerRole(),
    learner: learnerRole(),
    ...configuration.roles,
  };
  const initial: NodeState<V> = {
    proposer: settings.proposer.initial,
    acceptor: settings.acceptor.initial,
    learner: settings.learner.initial,
  };
  const protocol: Protocol<SingleDecree<V>> = {
    name: "single-decree Paxos",
    initial: () => initial,
    step: (state, input, context) => step(state, input, context, settings),
    needs: () => needsQuorums(quorums),
    phrases: { ...singleDecreePhrases, picture: singleDecreePicture(quorums) },
  };
  return markPure(protocol, configuration.roles);
}

type Settings<V> = Required<Omit<Configuration<V>, "roles">> & Roles<V>;

/** Dispatches an input to the role that handles it. */
function step<V>(
  state: NodeState<V>,
  input: Input<SingleDecree<V>>,
  { self }: Context,
  settings: Settings<V>,
): Transition<SingleDecree<V>> {
  const { proposer, quorums, retry } = settings;
  const context = { self, quorums, retry };
  switch (input.kind) {
    case "start":
      return unchanged(recover(state, input.persisted));
    case "request":
      if (state.learner.learned !== null) return unchanged(state);
      return withRole(state, "proposer", proposer.onPropose(state.proposer, input.request.value, context));
    case "timer":
      return withRole(state, "proposer", proposer.onRetry(state.proposer, context));
    case "message":
      return onMessage(state, input.from, input.message, context, settings);
  }
}

function onMessage<V>(
  state: NodeState<V>,
  from: NodeId,
  message: Message<V>,
  context: ProposerContext,
  settings: Settings<V>,
): Transition<SingleDecree<V>> {
  const { acceptor, proposer, learner, learners, quorums } = settings;
  switch (message.kind) {
    case "prepare":
      return withRole(state, "acceptor", acceptor.onPrepare(state.acceptor, from, message));
    case "promise":
      return withRole(state, "proposer", proposer.onPromise(state.proposer, from, message, context));
    case "accept":
      return withRole(state, "acceptor", acceptor.onAccept(state.acceptor, from, message, learners));
    case "accepted": {
      const { learned } = state.learner;
      if (learned !== null) return { state, effects: repeatChosen(learned, message.ballot, settings) };
      const next = learner.onAccepted(state.learner, from, message, quorums);
      return withLearner(state, next, context.self, settings);
    }
    case "chosen":
      return withLearner(state, learner.onChosen(state.learner, message), context.self, settings);
    case "nack":
      return withRole(state, "proposer", proposer.onNack(state.proposer, message, context));
  }
}

/** Rebuilds the node's state from stable storage after a restart. */
function recover<V>(fresh: NodeState<V>, disk: PersistentState<V> | null): NodeState<V> {
  if (disk === null) return fresh;
  return { ...fresh, acceptor: disk.acceptor, proposer: { ...fresh.proposer, ...disk.proposer } };
}

/** Lifts a step of one role to a step of the node, merging what the role persists with the other role's stable storage. */
function withRole<V, Role extends keyof PersistentState<V>>(
  state: NodeState<V>,
  role: Role,
  { state: next, effects }: RoleTransition<NodeState<V>[Role], PersistentState<V>[Role], V>,
): Transition<SingleDecree<V>> {
  if (next === state[role] && effects.length === 0) return unchanged(state);
  const disk: PersistentState<V> = {
    proposer: { highest: state.proposer.highest },
    acceptor: state.acceptor,
  };
  return {
    state: { ...state, [role]: next },
    effects: effects.map((effect): Effect<SingleDecree<V>> =>
      effect.kind === "persist" ? { kind: "persist", value: { ...disk, [role]: effect.value } } : effect,
    ),
  };
}

/**
 * Updates the learner. When it first learns the value, the node decides, stops proposing and informs the other learners.
 */
function withLearner<V>(
  before: NodeState<V>,
  learner: LearnerState<V>,
  self: NodeId,
  settings: Settings<V>,
): Transition<SingleDecree<V>> {
  if (learner === before.learner) return unchanged(before);
  const state = { ...before, learner };
  const decision = learner.learned;
  if (decision === null || before.learner.learned !== null) return unchanged(state);
  const stopped = withRole(state, "proposer", settings.proposer.onLearned(state.proposer));
  return {
    state: stopped.state,
    effects: [{ kind: "decide", decision }, ...stopped.effects, ...announceChosen(decision, self, settings)],
  };
}

/** The distinguished learners, which hear from the acceptors, and the audience, which hears from those learners. */
interface Learners {
  readonly learners: readonly NodeId[];
  readonly audience: readonly NodeId[];
}

type SendChosen<V> = readonly { readonly kind: "send"; readonly to: NodeId; readonly message: Chosen<V> }[];

/**
 * A distinguished learner (section 2.3) announces the value to the audience. It does so even if it learned the value from
 * another learner, because during a partition some nodes may be able to reach only this one.
 */
function announceChosen<V>(
  decision: Decision<V>,
  self: NodeId,
  { learners: distinguishedLearners, audience }: Learners,
): SendChosen<V> {
  if (!distinguishedLearners.includes(self)) return [];
  const others = audience.filter((node) => node !== self);
  return broadcast(others, { kind: "chosen" as const, ...decision });
}

/**
 * Repeats the announcement of the chosen value. An acceptance at a ballot above the one that chose the value shows that its
 * proposer has missed the announcement, and that proposer would otherwise retry forever.
 */
function repeatChosen<V>(decision: Decision<V>, ballot: Ballot, { audience }: Learners): SendChosen<V> {
  if (!isAbove(ballot, decision.ballot) || !audience.includes(ballot.node)) return [];
  return broadcast([ballot.node], { kind: "chosen" as const, ...decision });
}

/** Creates a schedule entry in which a client asks `node` to propose `value`, by default at time 0. */
export const propose = (node: NodeId, value: string, at: Time = 0): Scheduled<SingleDecree<string>> => ({
  at,
  action: { kind: "request", node, request: { kind: "propose", value } },
});
