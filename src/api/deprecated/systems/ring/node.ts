import {
  andThen,
  broadcast,
  majority,
  milliseconds,
  needsMajority,
  nodes,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type StepResult,
  type Time,
} from "../../../../protocols/core/index.ts";
import { multiPaxos } from "../../../../protocols/multi-paxos/index.ts";
import { decide, send, setTimer } from "../../../../course/scenarios/effects.ts";
import { newMembers } from "../../../../course/scenarios/multi-paxos/ward-log.ts";
import { isGroupTimer, stepOfGroup } from "../../../../course/systems/shared.ts";
import {
  ringService,
  type Lease,
  type LeavingReason,
  type Ring,
  type RingCommand,
  type RingConfiguration,
  type RingGroup,
  type RingNode,
  type Settings,
  type StepContext,
} from "./vocabulary.ts";

/**
 * Membership as in Azure Service Fabric. Neighbours grant each other leases, and when one expires,
 * arbitrators decide which of the two stays. A replicated service that loses a replica builds a new one.
 *
 * A node whose lease expires reports its neighbour and stops granting it leases, so the neighbour reports it
 * in turn. The first report in the arbitrators' log wins. The loser leaves when it hears the verdict, or when
 * it times out waiting for one.
 *
 * Invariant: with arbitration, the winner takes over only after the lease and the verdict timeout have both run out, so the
 * loser has stopped by then.
 *
 * Sources: Kakivaya et al., *Service Fabric* (2018), and `Federation/ArbitrationOperation.cpp` in the public
 * code. There, arbitrators vote individually and replicas belong to a separate subsystem; here one
 * Multi-Paxos group does both jobs. A node that has left or crashed never rejoins.
 */
export function ring(configuration: RingConfiguration): Protocol<Ring> {
  const { replicas } = configuration;
  const settings: Settings = {
    lease: milliseconds(300),
    patience: milliseconds(1_500),
    arbitration: true,
    ...configuration,
    // A small window makes a new configuration take effect after only a few commands.
    group: multiPaxos({ quorums: majority(replicas), service: ringService, window: 4 }),
  };
  return {
    name: "ring",
    initial: (self) => ({
      group: settings.group.initial(self),
      isReplica: replicas.includes(self),
      hasLeft: false,
      out: [],
      leases: {},
      leaving: [],
    }),
    step(state, input, baseContext) {
      if (state.hasLeft) return { state, effects: [] };
      const context = { ...baseContext, settings };
      return andThen(handleInput(state, input, context), (state) => repair(state, context));
    },
    needs: () => [needsMajority(replicas)],
  };
}

function handleInput(state: RingNode, input: Input<Ring>, context: StepContext): Result {
  switch (input.kind) {
    case "start": {
      // A restarted node must not rejoin, because others may have taken over its work.
      if (input.persisted !== null) return leave(state, "restart");
      const { promised, log, logStart, snapshot } = state.group;
      const value = { promised, log, logStart, snapshot, chosenBelow: 0 };
      const result = stepGroup(state, input, context);
      return { ...result, effects: [{ kind: "persist", value }, ...result.effects, ringTimer] };
    }
    case "timer": {
      const { timer } = input;
      return isGroupTimer(timer)
        ? stepGroup(state, { kind: "timer", timer }, context)
        : onRingTimer(state, context);
    }
    case "request":
      return submit(state, { kind: "write", text: input.request }, context);
    case "message":
      return onMessage(state, input.from, input.message, context);
  }
}

function onMessage(state: RingNode, from: NodeId, message: Ring["message"], context: StepContext): Result {
  switch (message.kind) {
    case "paxos":
      return stepGroup(state, { kind: "message", from, message: message.message }, context);
    case "renew":
      return onRenew(state, from, message.sentAt, context);
    case "renewed":
      return onRenewed(state, from, message.sentAt);
    case "report":
      return state.isReplica
        ? submit(state, { kind: "report", by: from, about: message.about }, context)
        : { state, effects: [] };
    case "verdict":
      return onVerdict(state, message.out, context);
  }
}

/**
 * Submits a command to the group's log. Each pair of reporter and suspect has its own client ID, so that a repeated report is
 * treated as a duplicate and gets the same verdict.
 */
function submit(state: RingNode, command: RingCommand, context: StepContext): Result {
  const count = context.settings.nodes;
  const request =
    command.kind === "report"
      ? { client: count + command.by * count + command.about, sequence: 0 }
      : { client: context.self, sequence: context.now };
  return stepGroup(state, { kind: "request", request: { kind: "execute", ...request, command } }, context);
}

function stepGroup(state: RingNode, input: Input<RingGroup>, context: StepContext): Result {
  const count = context.settings.nodes;
  const { state: group, effects, answers } = stepOfGroup(context.settings.group, state.group, input, context);
  const verdicts = answers.flatMap(({ client, result: out }) =>
    client < count ? [] : send(Math.floor(client / count) - 1, { kind: "verdict", out }),
  );
  return { state: { ...state, group }, effects: [...effects, ...verdicts] };
}

/**
 * Repairs the replica group. Its leader replaces any expelled member, and a newly added member announces that it is a replica.
 */
function repair(state: RingNode, context: StepContext): Result {
  const { role, replica } = state.group;
  const { number, membership } = replica.tenures.at(-1)!;
  const members = membership.kind === "majority" ? membership.nodes : context.settings.replicas;
  const { out, texts } = replica.service;
  const isReplica = members.includes(context.self);
  const result: Result =
    isReplica && !state.isReplica
      ? { state: { ...state, isReplica }, effects: [decide({ kind: "replica", texts: texts.length })] }
      : { state, effects: [] };
  const staying = members.filter((node) => !out.includes(node));
  if (role.kind !== "leading" || staying.length === members.length) return result;
  const spare = nodes(context.settings.nodes).filter(
    (node) => !members.includes(node) && !out.includes(node),
  );
  const next = [...staying, ...spare.slice(0, members.length - staying.length)].toSorted((a, b) => a - b);
  const request = newMembers(number + 1, next);
  return andThen(result, (state) => stepGroup(state, { kind: "request", request }, context));
}

type Result = StepResult<RingNode, Effect<Ring>>;

const tick = milliseconds(50);

const ringTimer = setTimer("ring", tick);

/** The nearest node on each side that has not been expelled. */
function neighboursOf({ self, settings }: StepContext, out: readonly NodeId[]): readonly NodeId[] {
  const others = nodes(settings.nodes)
    .map((step) => (self + step) % settings.nodes)
    .filter((node) => node !== self && !out.includes(node));
  return others.length < 2 ? others : [others[0]!, others.at(-1)!];
}

/** Renews this node's leases and checks whether any has expired. */
function onRingTimer(state: RingNode, context: StepContext): Result {
  const { now } = context;
  // Monitoring is mutual: keep a lease with any node that asks for one, even before learning that it has
  // become a neighbour.
  const watching = Object.keys(state.leases).map(Number);
  const partners = [...new Set([...watching, ...neighboursOf(context, state.out)])].filter(
    (node) => !state.out.includes(node),
  );
  const leases = Object.fromEntries(partners.map((node) => [node, state.leases[node] ?? freshLease(now)]));
  let result: Result = {
    state: { ...state, leases },
    effects: [...broadcast(partners, { kind: "renew" as const, sentAt: now }), ringTimer],
  };
  for (const node of partners) result = andThen(result, (state) => checkLease(state, node, context));
  return andThen(result, (state) => replaceDeparted(state, now));
}

function checkLease(state: RingNode, suspect: NodeId, context: StepContext): Result {
  const { now, settings } = context;
  const lease = state.leases[suspect];
  if (lease === undefined || state.hasLeft) return { state, effects: [] };
  const report = broadcast(nodes(settings.nodes), { kind: "report" as const, about: suspect });
  if (lease.suspectedAt !== null) {
    return now - lease.suspectedAt > settings.patience
      ? leave(state, "no verdict")
      : { state, effects: report };
  }
  if (now - Math.min(lease.heardAt, lease.grantedAt) <= settings.lease) return { state, effects: [] };
  const suspicious: Result = {
    state: withLease(state, suspect, { ...lease, suspectedAt: now }),
    effects: [decide({ kind: "suspects", about: suspect })],
  };
  return settings.arbitration
    ? { ...suspicious, effects: [...suspicious.effects, ...report] }
    : andThen(suspicious, (state) => onVerdict(state, [...state.out, suspect], context));
}

/** A node grants no lease to a neighbour that it suspects, so that the neighbour's lease expires too. */
function onRenew(state: RingNode, from: NodeId, sentAt: Time, { now }: StepContext): Result {
  const lease = state.leases[from] ?? freshLease(now);
  if (lease.suspectedAt !== null || state.out.includes(from)) return { state, effects: [] };
  return {
    state: withLease(state, from, { ...lease, heardAt: now }),
    effects: [send(from, { kind: "renewed", sentAt })],
  };
}

function onRenewed(state: RingNode, from: NodeId, sentAt: Time): Result {
  const lease = state.leases[from];
  if (lease === undefined || sentAt <= lease.grantedAt) return { state, effects: [] };
  return { state: withLease(state, from, { ...lease, grantedAt: sentAt }), effects: [] };
}

/**
 * Handles a verdict. An expelled node leaves. Any other node works out, for each expelled neighbour, the time by which that
 * neighbour must have stopped even if it never hears the verdict.
 */
function onVerdict(state: RingNode, out: readonly NodeId[], context: StepContext): Result {
  const { now, self, settings } = context;
  if (out.includes(self)) return leave(state, "verdict");
  const newlyExpelled = out.filter((node) => !state.out.includes(node));
  const gracePeriod = settings.arbitration ? settings.lease + settings.patience + 3 * tick : 0;
  const leaving = newlyExpelled
    .filter((node) => node in state.leases)
    .map((gone) => ({ gone, until: (state.leases[gone]!.suspectedAt ?? now) + gracePeriod }));
  return {
    state: { ...state, out: [...state.out, ...newlyExpelled], leaving: [...state.leaving, ...leaving] },
    effects: [],
  };
}

/** Takes over the work of expelled neighbours that have certainly stopped. */
function replaceDeparted(state: RingNode, now: Time): Result {
  const due = state.leaving.filter(({ until }) => until <= now);
  if (due.length === 0 || state.hasLeft) return { state, effects: [] };
  return {
    state: { ...state, leaving: state.leaving.filter((entry) => !due.includes(entry)) },
    effects: due.map(({ gone }) => decide({ kind: "replaces", gone })),
  };
}

function leave(state: RingNode, reason: LeavingReason): Result {
  return { state: { ...state, hasLeft: true }, effects: [decide({ kind: "leaves", why: reason })] };
}

const freshLease = (now: Time): Lease => ({ heardAt: now, grantedAt: now, suspectedAt: null });

const withLease = (state: RingNode, node: NodeId, lease: Lease): RingNode => ({
  ...state,
  leases: { ...state.leases, [node]: lease },
});
