import {
  majority,
  milliseconds,
  nodes,
  type NodeId,
  type Time,
  type Ballot,
} from "../../../protocols/core/index.ts";
import {
  acceptorRole,
  randomisedBackoff,
  singleDecree,
  type AcceptorRole,
  type Roles,
  type SingleDecree,
} from "../../../protocols/single-decree/index.ts";
import {
  simulate,
  type Action,
  type Scheduled,
  type Trace,
  type TraceEvent,
} from "../../../engine/sim/index.ts";

/** The values proposed in the front page's live Paxos demo (the "meeting"), in order. */
export const plans = ["drains", "pumps", "buses", "lamps", "trees"] as const;
export type Plan = (typeof plans)[number];

/** The names of the demo's five nodes. */
export const wards = ["Bandra", "Kurla", "Andheri", "Dadar", "Colaba"] as const;
export const majorityOfWards = 3;

/** A visitor's action on the demo. */
export type Intervention =
  | { readonly kind: "crash" | "restart"; readonly node: NodeId }
  | { readonly kind: "cut"; readonly wards: readonly [NodeId, NodeId] }
  | { readonly kind: "propose"; readonly node: NodeId; readonly plan: Plan }
  /** Switches the loss of one message in three on or off. */
  | { readonly kind: "weather"; readonly isBad: boolean };

export interface TimedIntervention {
  readonly at: Time;
  readonly intervention: Intervention;
}

export type MeetingEvent = TraceEvent<SingleDecree<Plan>>;

/** One simulated run of the demo. */
export interface Meeting {
  readonly interventions: readonly TimedIntervention[];
  readonly trace: Trace<SingleDecree<Plan>>;
  /** The time of the last event. */
  readonly endsAt: Time;
}

/** Bandra proposes drains as soon as the demo starts. */
const opening: TimedIntervention = {
  at: milliseconds(150),
  intervention: { kind: "propose", node: 0, plan: "drains" },
};

/** The round-trip time that proposers assume. A message takes about half a second, which is slow enough to watch. */
const roundTrip = milliseconds(1_500);
const network = {
  latency: { kind: "uniform", min: milliseconds(350), max: milliseconds(850) },
  loss: 0,
  duplication: 0,
  ordering: "any",
} as const;

/** Acceptors reply only to the proposer, since broadcasting to all learners would clutter the diagram. */
const acceptor: AcceptorRole<Plan> = {
  ...acceptorRole<Plan>(),
  onAccept: (state, from, message) => acceptorRole<Plan>().onAccept(state, from, message, [from]),
};

const retry = randomisedBackoff({ roundTrip, cap: roundTrip });

/**
 * Simulates the whole demo with the visitor's actions so far. Adding an action never changes the events before it.
 *
 * @param roles - Replacements for the protocol's roles, such as one with a deliberate bug.
 */
export function simulateMeeting(
  interventions: readonly TimedIntervention[],
  roles: Partial<Roles<Plan>> = {},
): Meeting {
  const quorums = majority(nodes(wards.length));
  const all = [opening, ...interventions];
  const { trace } = simulate<SingleDecree<Plan>>({
    protocol: singleDecree<Plan>({ quorums, retry, roles: { acceptor, ...roles } }),
    nodes: wards,
    seed: 11,
    network: { ...network, spells: lossyPeriods(interventions) },
    schedule: all.flatMap(scheduled),
    untilTime: (all.at(-1)?.at ?? 0) + milliseconds(60_000),
  });
  const last = trace.events.findLast(({ kind }) => kind !== "cancel-timer" && kind !== "set-timer");
  return { interventions, trace, endsAt: last?.at ?? 0 };
}

function scheduled({ at, intervention }: TimedIntervention): readonly Scheduled<SingleDecree<Plan>>[] {
  const action = actionOf(intervention);
  return action === null ? [] : [{ at, action }];
}

function actionOf(intervention: Intervention): Action<SingleDecree<Plan>> | null {
  switch (intervention.kind) {
    case "crash":
    case "restart":
      return { kind: intervention.kind, node: intervention.node };
    case "cut":
      return {
        kind: "partition",
        label: intervention.wards.join("-"),
        groups: intervention.wards.map((node) => [node]),
      };
    case "propose":
      return {
        kind: "request",
        node: intervention.node,
        request: { kind: "propose", value: intervention.plan },
      };
    case "weather":
      return null;
  }
}

function lossyPeriods(interventions: readonly TimedIntervention[]) {
  const changes = interventions.flatMap(({ at, intervention }) =>
    intervention.kind === "weather" ? [{ at, ...intervention }] : [],
  );
  return changes.flatMap(({ at: from, isBad }, index) => {
    const to = changes[index + 1]?.at ?? Infinity;
    return isBad && from < to ? [{ from, to, link: { loss: 1 / 3 } }] : [];
  });
}

/** The simulated time at which the animation starts when the page loads. */
export const arrivalAt: Time = milliseconds(1_350);

/** The state of the demo at one point in time. */
export interface MeetingState {
  readonly isUp: readonly boolean[];
  /** The values that a majority has accepted in a single ballot, whether or not any node has learned them. */
  readonly chosen: readonly Plan[];
  /** Every proposal requested so far, in order. */
  readonly proposals: readonly Proposal[];
  /** For each node, how many nodes it can reach, including itself; 0 if it is down. */
  readonly reach: readonly number[];
}

export interface Proposal {
  readonly node: NodeId;
  readonly plan: Plan;
  /** Whether the proposer has since crashed and so forgotten the proposal. */
  readonly isLost: boolean;
  /** `answered` means that the proposer has learned the chosen value. */
  readonly phase: "preparing" | "accepting" | "waiting" | "answered";
  readonly ballot: Ballot | null;
  /** The value in its latest accept request, which it may have adopted from another proposer. */
  readonly asked: Plan | null;
}

export function stateAt({ trace, interventions }: Meeting, now: Time): MeetingState {
  const seen = trace.events.filter(({ at }) => at <= now);
  const isUp = wards.map((_, node) => isUpAfter(seen, node));
  const cuts = interventions.flatMap(({ at, intervention }) =>
    intervention.kind === "cut" && at <= now ? [intervention.wards] : [],
  );
  const isCut = (a: NodeId, b: NodeId): boolean => cuts.some((cut) => cut.includes(a) && cut.includes(b));
  const reach = wards.map((_, a) =>
    isUp[a] ? wards.filter((_, b) => isUp[b] && (a === b || !isCut(a, b))).length : 0,
  );
  return { isUp, chosen: chosenIn(seen), proposals: proposalsIn(seen), reach };
}

function isUpAfter(events: readonly MeetingEvent[], node: NodeId): boolean {
  const last = events.findLast(
    (event) => (event.kind === "crash" || event.kind === "start") && event.node === node,
  );
  return last?.kind !== "crash";
}

function chosenIn(events: readonly MeetingEvent[]): readonly Plan[] {
  const votes = new Map<string, Set<NodeId>>();
  const chosen = new Set<Plan>();
  for (const event of events) {
    if (event.kind !== "send" || event.message.kind !== "accepted") continue;
    const { ballot, value } = event.message;
    const key = `${ballot.round}:${ballot.node} ${value}`;
    const voters = (votes.get(key) ?? new Set()).add(event.node);
    votes.set(key, voters);
    if (voters.size >= majorityOfWards) chosen.add(value);
  }
  return [...chosen];
}

function proposalsIn(events: readonly MeetingEvent[]): readonly Proposal[] {
  return events.flatMap((event, index) =>
    event.kind === "request" ? [trackProposal(event.node, event.request.value, events.slice(index + 1))] : [],
  );
}

function trackProposal(node: NodeId, plan: Plan, later: readonly MeetingEvent[]): Proposal {
  const own = later.filter((event) => "node" in event && event.node === node);
  const crash = own.findIndex(({ kind }) => kind === "crash");
  const events = crash === -1 ? own : own.slice(0, crash);
  const sent = events.flatMap((event) => (event.kind === "send" ? [event.message] : []));
  const accept = sent.findLast((message) => message.kind === "accept");
  return {
    node,
    plan,
    isLost: crash !== -1,
    phase: events.some(({ kind }) => kind === "decide") ? "answered" : phaseAfter(events),
    ballot: sent.findLast((message) => message.kind === "prepare")?.ballot ?? null,
    asked: accept?.value ?? null,
  };
}

function phaseAfter(events: readonly MeetingEvent[]): Proposal["phase"] {
  const last = events.findLast(
    (event) =>
      (event.kind === "send" && ["prepare", "accept"].includes(event.message.kind)) ||
      (event.kind === "deliver" && event.message.kind === "nack"),
  );
  if (last?.kind === "deliver") return "waiting";
  return last?.kind === "send" && last.message.kind === "accept" ? "accepting" : "preparing";
}

/** The buttons below the demo. Each press picks another node or link. */
export type InterventionName = "crash" | "cut" | "propose" | "weather";

/** Bandra, the first proposer, crashes last. */
const crashOrder: readonly NodeId[] = [2, 3, 1, 4, 0];
const rivalOrder: readonly NodeId[] = [4, 1, 3, 2, 0];

/** The action that a button would perform now; null if it has no target left. */
export function possibleIntervention(
  name: InterventionName,
  meeting: Meeting,
  now: Time,
): Intervention | null {
  const state = stateAt(meeting, now);
  switch (name) {
    case "crash": {
      const node = crashOrder.find((candidate) => state.isUp[candidate]);
      return node === undefined ? null : { kind: "crash", node };
    }
    case "cut":
      return nextCut(meeting, state);
    case "propose": {
      const node = rivalOrder.find((candidate) => state.isUp[candidate] && !hasProposal(candidate, state));
      const plan = plans[state.proposals.length % plans.length]!;
      return node === undefined ? null : { kind: "propose", node, plan };
    }
    case "weather":
      return { kind: "weather", isBad: !isBadWeather(meeting) };
  }
}

/** Whether message loss is switched on. */
export const isBadWeather = ({ interventions }: Pick<Meeting, "interventions">): boolean =>
  interventions.reduce(
    (isBad, { intervention }) => (intervention.kind === "weather" ? intervention.isBad : isBad),
    false,
  );

/** Whether the node is proposing a value or has learned the chosen one. */
const hasProposal = (node: NodeId, { proposals }: MeetingState): boolean =>
  proposals.some(
    (candidate) => candidate.node === node && (!candidate.isLost || candidate.phase === "answered"),
  );

/** Cuts the next intact link of the most recent proposer. */
function nextCut({ interventions }: Meeting, { proposals }: MeetingState): Intervention | null {
  const node = proposals.at(-1)?.node ?? 0;
  const isCut = (other: NodeId): boolean =>
    interventions.some(
      ({ intervention }) =>
        intervention.kind === "cut" &&
        intervention.wards.includes(node) &&
        intervention.wards.includes(other),
    );
  const other = wards.findIndex((_, candidate) => candidate !== node && !isCut(candidate));
  return other === -1 ? null : { kind: "cut", wards: [node, other] };
}
