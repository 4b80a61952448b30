import { majority, milliseconds, nodes, seconds, type NodeId } from "../../../protocols/core/index.ts";
import {
  randomisedBackoff,
  singleDecree,
  singleDecreePhrases,
  type SingleDecree,
} from "../../../protocols/single-decree/index.ts";
import { simulate, type Run, type Scheduled } from "../../../engine/sim/index.ts";
import { mimeBundle, table, withDisplay } from "../../../figures/index.ts";
import { player, type PlayerView } from "../../../figures/player/index.ts";
import { committee, propose } from "../../scenarios/index.ts";
import { seedsUpTo, sentIn, sumOf } from "../../scenarios/scenario.ts";
import { crash, steadyNetwork } from "../../scenarios/schedule.ts";
import { counting, rolesBy, soundPaxosRules, type PaxosRules } from "../../systems/notes-on-trial/paxos.ts";
import {
  separateRoles,
  verify,
  type SeparateRoles,
  type VerificationResult,
} from "../../../tools/verify/index.ts";

type V = SingleDecree<string>;

/** A fault scenario for testing liveness on five nodes. A majority of them is up at the end. */
interface FaultScenario {
  readonly name: string;
  readonly schedule: readonly Scheduled<V>[];
  readonly loss?: number;
}

const [bandra, kurla, andheri, dadar, colaba] = nodes(5) as [NodeId, NodeId, NodeId, NodeId, NodeId];

const faultScenarios: readonly FaultScenario[] = [
  { name: "nothing fails", schedule: [propose(bandra, "drains")] },
  {
    name: "two nodes are down",
    schedule: [crash(andheri), crash(colaba), propose(bandra, "drains", milliseconds(5))],
  },
  {
    name: "the first proposer crashes",
    schedule: [
      propose(kurla, "pumps"),
      crash(kurla, milliseconds(15)),
      propose(bandra, "drains", milliseconds(30)),
    ],
  },
  {
    name: "messages are lost",
    schedule: [propose(bandra, "drains"), propose(dadar, "roads", milliseconds(8))],
    loss: 0.2,
  },
];

const skippedRounds = 8;

/** Makes proposers start at round 9, so that a rule which compares ballots as strings meets round 10. */
const startingAtNine =
  (nextBallot: PaxosRules["nextBallot"]): PaxosRules["nextBallot"] =>
  (node, highest) =>
    nextBallot(node, highest ?? { round: skippedRounds, node });

/**
 * Runs `count` nodes under the given rules for a minute, or until every live node has learned the decision.
 */
function simulateScenario(
  overrides: Partial<PaxosRules>,
  faultScenario: FaultScenario,
  seed: number,
  count = 5,
): Run<V> {
  const rules = { ...soundPaxosRules, ...overrides };
  const nextBallot = startingAtNine(rules.nextBallot);
  const protocol = singleDecree<string>({
    quorums: majority(nodes(count)),
    roles: rolesBy({ ...rules, nextBallot }),
    retry: randomisedBackoff({ roundTrip: milliseconds(25) }),
    audience: nodes(count),
  });
  return simulate<V>({
    protocol: counting(protocol, rules.isPromise),
    nodes: committee.slice(0, count),
    seed,
    network: { ...steadyNetwork, loss: faultScenario.loss ?? 0 },
    schedule: faultScenario.schedule.filter(({ action }) => !("node" in action) || action.node < count),
    untilTime: seconds(60),
  });
}

/**
 * The classification of a set of rules:
 *
 * - `unsafe`: in some run two nodes disagree, or a command is permanently lost.
 * - `stuck`: safe, but in some run nothing is ever decided although a majority is up.
 * - `wasteful`: safe and live, but it sends many more messages than necessary.
 * - `sound`: none of these.
 */
export type Verdict = "unsafe" | "stuck" | "wasteful" | "sound";

/** The verdict on one version of a note, which is a claim about Paxos that the lesson puts to the test. */
export interface Finding {
  readonly verdict: Verdict;
  /** The reason, in one sentence. */
  readonly because: string;
  /** A run that demonstrates the verdict, which `show()` can draw, or null if there is none. */
  readonly run: object | null;
}

/** The findings for each version of a note, such as `as written` and `mended` (corrected). They display themselves as a table. */
export type Findings<Version extends string> = Readonly<Record<Version, Finding>>;

export function findings<Version extends string>(versions: Findings<Version>): Findings<Version> {
  const rows = Object.entries<Finding>(versions).map(([version, { verdict, because }]) => ({
    version,
    verdict,
    because,
  }));
  return withDisplay({ ...versions }, () => mimeBundle(table(rows)));
}

type Bounds = Partial<SeparateRoles>;

/**
 * Tests each version of a claim, given as overrides of the Paxos rules, and returns a finding for each. The model checker first
 * searches for a safety violation among three acceptors and two proposers, with late messages, a duplicate or a crash. If there is
 * none, five-node simulations test liveness and message cost.
 */
export async function trial<Version extends string>(
  versions: Readonly<Record<Version, Partial<PaxosRules>>>,
  bounds: Bounds = {},
): Promise<Findings<Version>> {
  const found: [string, Finding][] = [];
  for (const [version, rules] of Object.entries<Partial<PaxosRules>>(versions)) {
    found.push([version, await judge(rules, bounds)]);
  }
  return findings(Object.fromEntries(found) as Findings<Version>);
}

/** The finding for the unmodified rules, with which most notes are compared. */
let standardFinding: Promise<Finding> | undefined;

function judge(rules: Partial<PaxosRules>, bounds: Bounds): Promise<Finding> {
  const isStandard = Object.keys({ ...rules, ...bounds }).length === 0;
  return isStandard ? (standardFinding ??= judgeRules({}, {})) : judgeRules(rules, bounds);
}

/** One search for each question that a trial asks: what if a message is late, or arrives twice, or a node restarts? */
const searches: readonly { readonly fault: string; readonly bounds: Bounds }[] = [
  { fault: "", bounds: {} },
  { fault: ", with one duplicated message", bounds: { duplicate: 1 } },
  { fault: ", with one crash", bounds: { crashes: 1 } },
];

async function judgeRules(rules: Partial<PaxosRules>, bounds: Bounds): Promise<Finding> {
  let explored = 0;
  for (const search of searches) {
    const result = await allRuns(rules, { ...search.bounds, ...bounds });
    if (!isSafe(result)) {
      const because = `two values are chosen after ${result.counterexample?.story.length} steps${search.fault}`;
      return { verdict: "unsafe", because, run: result };
    }
    explored += result.report.states;
  }
  const results = faultScenarios.map((faultScenario) => testLiveness(rules, faultScenario));
  const stuck = results.find(({ isStuck }) => isStuck);
  if (stuck !== undefined) {
    const { faultScenario } = stuck;
    const because = `when ${faultScenario.name}, nothing is chosen within a minute`;
    return { verdict: "stuck", because, run: simulateScenario(rules, faultScenario, 1, 3) };
  }
  const [worst] = results.toSorted((a, b) => b.messageRatio - a.messageRatio);
  if (worst!.messageRatio > wastefulRatio) {
    const percent = Math.round((worst!.messageRatio - 1) * 100);
    const because = `when ${worst!.faultScenario.name}, it needs ${percent} % more messages`;
    return { verdict: "wasteful", because, run: null };
  }
  return { verdict: "sound", because: `${noViolationIn(explored)}, and every simulation decides`, run: null };
}

export const noViolationIn = (states: number): string =>
  `no violation in ${states.toLocaleString("en")} states`;

/** Whether a search found no violation. @throws Error if it was inconclusive, which justifies no verdict. */
export function isSafe({ outcome }: Pick<VerificationResult<V>, "outcome">): boolean {
  if (outcome.kind === "held" || outcome.kind === "violated") return outcome.kind === "held";
  throw new Error(`The search was inconclusive (${outcome.kind}). Try smaller bounds.`);
}

const responses = ["promise", "refusal", "timeout"] as const;
const refusal = { kind: "nack", ballot: { round: 1, node: 3 }, promised: { round: 1, node: 4 } } as const;

/** Model-checks Paxos with three acceptors and two proposers, with some rules replaced. */
export async function allRuns(
  rules: Partial<PaxosRules>,
  bounds: Bounds = {},
): Promise<VerificationResult<SingleDecree<string>>> {
  const { isPromise, mayAsk, nextBallot } = { ...soundPaxosRules, ...rules };
  const reactsToNacks = responses.some((a) =>
    responses.some((b) => mayAsk?.([a, b, "refusal"], 3) !== mayAsk?.([a, b, "timeout"], 3)),
  );
  const hasFaults = "crashes" in bounds || "duplicate" in bounds;
  // Rules that handle acceptors' ids may treat acceptors differently, and so does a crash during a broadcast.
  const isSymmetric = rules.asks === undefined && rules.withVoter === undefined && !("crashes" in bounds);
  const size: SeparateRoles = {
    acceptors: 3,
    proposers: 2,
    // The third ballot is the first retry.
    ballots: hasFaults ? 2 : 3,
    // Leaving out nacks saves many states, and loses nothing unless the rules treat a nack differently from
    // silence.
    nacks: isPromise(refusal) || reactsToNacks ? "said" : "unsaid",
    acceptorsAre: isSymmetric ? "alike" : "told apart",
    ...bounds,
  };
  // A custom order of ballots is most likely to go wrong where the round gains a digit.
  const skipped = rules.isHigher === undefined ? 0 : skippedRounds;
  const roles = rolesBy(skipped === 0 ? rules : { ...rules, nextBallot: startingAtNine(nextBallot) });
  const model = separateRoles({ ...size, ballots: size.ballots + skipped * size.proposers }, roles);
  return verify(
    { ...model, protocol: counting(model.protocol, isPromise) },
    // The states of several searches are added up, so they must be of one kind.
    { exact: true, phrases: singleDecreePhrases, onProgress: () => undefined },
  );
}

/** A version counts as wasteful if it sends more than this many times as many messages as the correct rules. */
const wastefulRatio = 1.25;
const seeds = seedsUpTo(20);

interface LivenessResult {
  readonly faultScenario: FaultScenario;
  readonly isStuck: boolean;
  /** The number of messages, relative to the correct rules. */
  readonly messageRatio: number;
}

function testLiveness(rules: Partial<PaxosRules>, faultScenario: FaultScenario): LivenessResult {
  const runs = seeds.map((seed) => simulateScenario(rules, faultScenario, seed));
  const baseline = seeds.map((seed) => simulateScenario({}, faultScenario, seed));
  return {
    faultScenario,
    isStuck: runs.some(({ decisions }) => decisions.length === 0),
    messageRatio: messagesIn(runs) / messagesIn(baseline),
  };
}

const messagesIn = (runs: readonly Run<SingleDecree<string>>[]): number =>
  sumOf(runs, ({ trace }) => sentIn(trace).length);

/**
 * Presents a counterexample in the player, where the learner must find the step at which a node goes wrong.
 */
export function wrongStep(result: VerificationResult<SingleDecree<string>> | undefined): PlayerView | string {
  const run = result?.counterexample?.run;
  if (run === undefined) return "No run breaks this rule.";
  return player(run, {
    title: "Two values are chosen. In which step does a node go wrong?",
    diagnose: correctProtocol,
  });
}

/** The correct protocol for the model in `allRuns`: three acceptors, two proposers and a learner. */
const correctProtocol = separateRoles({ acceptors: 3, proposers: 2, ballots: 3, nacks: "unsaid" }).protocol;
