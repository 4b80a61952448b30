/** The checks of the listings of lessons 05 and 05b. They know a program only by what its nodes send, save and decide. */
import type { Model } from "../../engine/check/index.ts";
import {
  formatBallot,
  nodes,
  withEffects,
  type NodeId,
  type Property,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { appliedInOrder, logAgreement, type LogLens } from "../../protocols/properties/index.ts";
import { formatCount } from "../../text/index.ts";
import { playIn, type Stage } from "../../tools/verify/index.ts";
import type { ProcessClass } from "./class-source.ts";
import { leftAlone, stuckLog, underNewLeader, type Ending } from "./log-progress.ts";
import { announcedIsChosen, appliedIsChosen, inEachSlot, sessionsWork } from "./log-proof.ts";
import { logProtocol, type ListedLog } from "./log-protocol.ts";
import { command, commandInWords, LogRehearsal, LogHabits, timeout } from "./log-runs.ts";
import {
  chosenAfterGap,
  lateAccept,
  lateCommands,
  lateEntries,
  lateReplies,
  longLog,
  repeatedProposal,
  replacedVote,
  retryElsewhere,
  sameLeader,
  sameRound,
  secondCampaign,
  voteAheadOfHeartbeat,
  type Scenario,
} from "./log-scenarios.ts";
import { noRival } from "./no-rival.ts";
import { asProperties, quorumsIntersect } from "./paxos-checks.ts";
import { acceptorSteps, oneValueInABallot, proposerSteps, type Rules } from "./paxos-proof.ts";
import type { Message } from "./rehearsal.ts";
import { sizes, wardNames, type Checks, type Request, type ScriptedRun } from "./subject.ts";

type V = ProtocolTypes;

const [bandra, kurla, andheri, dadar, colaba] = [0, 1, 2, 3, 4];

const leads = (node: NodeId): Request => ({ node, request: timeout });
const pays = ({ pay }: LogHabits, node: NodeId, amount: number): Request => ({
  node,
  request: command(pay(amount)),
});

/** Replicas must agree on whatever else a decision holds, such as a balance. */
const asLogEvent: LogLens<ListedLog> = ({ slot, value, ...rest }) => {
  const results = Object.entries(rest).map(([name, data]) => `${name}: ${commandInWords(data)}`);
  const entry = commandInWords(value) + (results.length === 0 ? "" : ` (${results.sort().join(", ")})`);
  return { kind: "applied", slot, entry, executed: [] };
};

const rulesOf = (habits: LogHabits, n: number): Rules => ({
  n,
  proof: "lesson 02's proof",
  isAbove: habits.isAbove,
  isChosenBy: (voters) => habits.isChosenBy(n, voters),
  ballotInWords: (ballot) => `ballot ${formatBallot(ballot)}`,
});

function modelOf(habits: LogHabits, Class: ProcessClass, n: number, requests: readonly Request[]): Model<V> {
  return {
    protocol: logProtocol(habits, Class, n),
    nodes: wardNames(n),
    requests,
    requestOrder: "listed",
    properties: asProperties([logAgreement(asLogEvent)]),
    network: { kind: "set" },
    timers: "off",
  };
}

/**
 * The steps of the proof that no safe program breaks, in the order in which a run that breaks several is blamed. They fail long
 * before two replicas disagree, but remember too much for an exhaustive search.
 */
function stepsOf(
  habits: LogHabits,
  n: number,
  explaining: readonly Property<never>[] = [],
): readonly Property<V>[] {
  if (habits.missing.length > 0) return [];
  const rules = rulesOf(habits, n);
  const perSlot = [
    ...acceptorSteps(rules),
    oneValueInABallot(rules),
    ...explaining,
    noRival(rules, "the value-selection rule"),
  ];
  return asProperties([
    ...perSlot.map((step) => inEachSlot(step as never)),
    ...(habits.isChosenBy(n, nodes(n)) ? [appliedIsChosen(rules)] : []),
    ...(habits.isChosenBy(n, nodes(n)) && habits.trustsVotes ? [announcedIsChosen(rules)] : []),
  ]);
}

function withSteps(habits: LogHabits, model: Model<V>, more: readonly unknown[] = []): Model<V> {
  const steps = stepsOf(habits, (model.nodes as readonly string[]).length);
  return {
    ...model,
    properties: [...model.properties!, ...asProperties([appliedInOrder(asLogEvent), ...more]), ...steps],
  };
}

/** An attack may begin after Bandra's election, so the lowest ballot is not asked for its promises. */
function proofOf(habits: LogHabits, n: number): readonly Property<V>[] {
  const quorumFirst = proposerSteps(rulesOf(habits, n), habits.promisesFor(n, Math.min(1, n - 1))).at(-1)!;
  const observe: typeof quorumFirst.observe = (memory, node, event) =>
    event.kind === "send" && "ballot" in event.message && formatBallot(event.message.ballot) === "1:0"
      ? memory
      : quorumFirst.observe(memory, node, event);
  return stepsOf(habits, n, [{ ...quorumFirst, observe }]);
}

/** Starts where the lesson's takeover does: every node has promised Bandra's ballot. The election would multiply the states. */
function underBandra(
  habits: LogHabits,
  Class: ProcessClass,
  n: number,
  requests: readonly Request[],
): Model<V> {
  const run = new LogRehearsal(Class, n);
  run.elect(bandra, nodes(n));
  const model = modelOf(habits, Class, n, requests);
  const sometimes = [
    { name: "a slot is applied", event: (_: NodeId, { kind }: { kind: string }) => kind === "decide" },
  ];
  return run.before({ ...model, sometimes }, (effects) => effects.filter(({ kind }) => kind !== "send"));
}

/**
 * A false heartbeat needs five nodes to do harm, because its victim must have missed both quorums of the other leader. To keep that
 * search small, each leader reaches just one quorum, and the two leaders can only learn from each other.
 */
function acrossPartition(model: Model<V>): Model<V> {
  const sides = [
    [bandra, kurla, andheri],
    [andheri, dadar, colaba],
  ];
  return deliveringOnly(model, (from, to, { kind }) => {
    const isAmong = (side: readonly NodeId[]): boolean => side.includes(from) && side.includes(to);
    return sides.some(isAmong) || (isAmong([bandra, dadar]) && !["prepare", "accept"].includes(kind));
  });
}

/**
 * Only a third leader can get reports of two ballots for one slot. To keep that search small, each leader reaches just one quorum,
 * and only in the first slot. Its followers learn nothing.
 */
function inRing(model: Model<V>): Model<V> {
  return deliveringOnly(model, (from, to, { kind, slot }) => {
    if (kind === "heartbeat") return false;
    if (kind === "accept" && slot !== 0) return to === from;
    return !["prepare", "accept"].includes(kind) || to === from || to === (from + 1) % 3;
  });
}

function deliveringOnly(
  model: Model<V>,
  arrives: (from: NodeId, to: NodeId, message: Message) => boolean,
): Model<V> {
  const protocol = withEffects(model.protocol, (effect, from) =>
    effect.kind !== "send" || arrives(from, effect.to, effect.message as Message) ? [effect] : [],
  );
  return { ...model, protocol };
}

/** Gets a payment applied with the first acceptors, and then elects another leader with the last ones. */
function splitQuorums(habits: LogHabits): ScriptedRun | string {
  for (const n of sizes) {
    const [run, upwards, downwards] = [new LogRehearsal(habits.Class, n), nodes(n), nodes(n).toReversed()];
    const [first, second] = [Math.min(1, Math.max(0, n - 2)), n - 1];
    run.elect(first, upwards.slice(0, habits.promisesFor(n, first)));
    const votes = run.commit(first, habits.pay(60), upwards);
    const promises = Math.min(n, habits.promisesFor(n, second, downwards));
    run.elect(second, downwards.slice(0, promises));
    run.commit(second, habits.pay(90), downwards);
    const name = `${formatCount(n, "node")}, where ${formatCount(votes, "vote")} and ${formatCount(promises, "promise")} need not have one in common`;
    const model = (Class: ProcessClass): Model<V> => modelOf(habits, Class, n, []);
    const inFirstSlot = run.decisions.filter(
      ({ decision }) => (decision as ListedLog["decision"]).slot === 0,
    );
    if (
      votes + promises <= n &&
      inFirstSlot.length > 1 &&
      playIn(model(habits.Class), run.script).violation !== null
    )
      return { name, script: run.script, modelOf: model };
  }
  return quorumsIntersect;
}

/** Tries the scenarios' runs against the steps of the proof. */
function tried(
  habits: LogHabits,
  more: readonly unknown[],
  scenarios: readonly Scenario[],
): ScriptedRun | string {
  for (const { name, runs } of scenarios)
    for (const { n, script } of runs(habits)) {
      const model = (Class: ProcessClass): Model<V> => withSteps(habits, modelOf(habits, Class, n, []), more);
      if (playIn(model(habits.Class), script).violation !== null) return { name, script, modelOf: model };
    }
  return `Tried ${formatCount(scenarios.length, "scripted scenario")}, such as late replies and a long log: no violation.`;
}

const commonScenarios: readonly Scenario[] = [
  lateReplies,
  lateEntries,
  lateCommands,
  sameLeader,
  sameRound,
  longLog,
  secondCampaign,
  chosenAfterGap,
  lateAccept,
  voteAheadOfHeartbeat,
];

/** What the listing of lesson 05b has to satisfy besides. */
interface Additions {
  readonly properties?: readonly unknown[];
  readonly scenarios?: readonly Scenario[];
}

function checksWith(
  habits: LogHabits,
  stages: Checks["stages"],
  ending: Ending,
  { properties = [], scenarios = [] }: Additions = {},
): Checks {
  return {
    stages,
    missing: habits.missing,
    proof: (model) => proofOf(habits, (model.nodes as readonly string[]).length),
    quorums: () => splitQuorums(habits),
    steps: [() => tried(habits, properties, [...commonScenarios, ...scenarios])],
    progress: () => stuckLog(habits, ending, (Class) => modelOf(habits, Class, 3, [])),
  };
}

/** Each of these nodes campaigns in turn, and the first two get a second command. */
const rivals = (habits: LogHabits, leaders: readonly NodeId[]): readonly Request[] =>
  leaders.flatMap((node, nth) => [
    leads(node),
    pays(habits, node, 10 + nth),
    ...(nth < 2 ? [pays(habits, node, 20 + nth)] : []),
  ]);

export function multiPaxosChecks(Listed: ProcessClass): Checks {
  const habits = new LogHabits(Listed, (amount) => `pay ${amount}`);
  const inFlight = [pays(habits, bandra, 60), pays(habits, bandra, 150)];
  const partitioned = (Class: ProcessClass): Stage<V> => ({
    name: "five nodes, two payments in flight, and a takeover in which only Andheri gets both leaders' requests",
    model: acrossPartition(underBandra(habits, Class, 5, [...inFlight, leads(dadar)])),
  });
  const threeLeaders = (Class: ProcessClass): Stage<V> => ({
    name: "three nodes, three payments, and three leaders who compete for the first slot",
    model: inRing(
      underBandra(habits, Class, 3, [...inFlight, leads(kurla), pays(habits, kurla, 90), leads(andheri)]),
    ),
  });
  const stages = (Class: ProcessClass): readonly Stage<V>[] => [
    {
      name: "three nodes, and two leaders with a payment each",
      model: underBandra(habits, Class, 3, [pays(habits, bandra, 60), leads(kurla), pays(habits, kurla, 90)]),
    },
    {
      name: "three nodes, two payments in flight, and a takeover",
      model: underBandra(habits, Class, 3, [...inFlight, leads(kurla)]),
    },
    // With a larger quorum, neither side of the partition could choose anything.
    ...(habits.isChosenBy(5, [bandra, kurla, andheri]) ? [partitioned(Class)] : []),
    {
      name: "three nodes, five ballots and seven payments",
      model: withSteps(habits, modelOf(habits, Class, 3, rivals(habits, [0, 1, 0, 2, 1]))),
      runs: 100,
    },
    {
      name: "five nodes, four ballots and six payments",
      model: withSteps(habits, modelOf(habits, Class, 5, rivals(habits, [0, 1, 2, 0]))),
      runs: 500,
    },
    ...(habits.isChosenBy(3, [bandra, kurla]) ? [threeLeaders(Class)] : []),
  ];
  return checksWith(habits, stages, underNewLeader);
}

/** Each is sent twice. They include zeros, an overdraft, and numbers that sort differently as strings. */
const oddPayments = [
  { client: 0, sequence: 0, amount: 20 },
  { client: 0, sequence: 1, amount: 1_000 },
  { client: 10, sequence: 9, amount: 30 },
  { client: 10, sequence: 10, amount: 0 },
];

export function ledgerChecks(Listed: ProcessClass): Checks {
  const habits = new LogHabits(Listed, (amount) => ({ client: amount, sequence: 0, amount }), [
    "answer",
    "balance",
  ]);
  const retried = (payments: readonly object[]): readonly Request[] =>
    [...payments, ...payments].map((value) => ({ node: bandra, request: command(value) }));
  const alone = (Class: ProcessClass, payments: readonly object[]): Model<V> => ({
    ...underBandra(habits, Class, 1, retried(payments)),
    requestOrder: "any",
    properties: asProperties([sessionsWork]),
  });
  const random = (Class: ProcessClass, n: number, leaders: readonly NodeId[]): Model<V> => ({
    ...withSteps(habits, modelOf(habits, Class, n, rivals(habits, leaders)), [sessionsWork]),
    crashes: { most: 3 },
  });
  const stages = (Class: ProcessClass): readonly Stage<V>[] => [
    {
      name: "one node, and a client that retries two payments",
      model: alone(
        Class,
        [80, 60].map((amount, sequence) => ({ client: 1, sequence, amount })),
      ),
    },
    {
      name: "three nodes, two leaders with a payment each, and a crash",
      model: {
        ...underBandra(habits, Class, 3, [pays(habits, bandra, 60), leads(kurla), pays(habits, kurla, 90)]),
        crashes: { most: 1 },
      },
    },
    {
      name: "one node, and two clients that retry unusual payments",
      model: alone(Class, oddPayments),
      runs: 200,
    },
    {
      name: "three nodes, five ballots, seven payments and three crashes",
      model: random(Class, 3, [0, 1, 0, 2, 1]),
      runs: 1_000,
    },
    {
      name: "five nodes, four ballots, six payments and three crashes",
      model: random(Class, 5, [0, 1, 2, 0]),
      runs: 500,
    },
  ];
  return checksWith(habits, stages, leftAlone, {
    properties: [sessionsWork],
    scenarios: [replacedVote, repeatedProposal, retryElsewhere],
  });
}
