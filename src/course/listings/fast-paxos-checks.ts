/** The checks of lesson 08's listing. Round 1 is fast, and a request to propose starts a classic round. */
import type { Model } from "../../engine/check/index.ts";
import {
  formatData,
  nodes,
  type Ballot,
  type Face,
  type NodeId,
  type Phrasebook,
  type Picture,
  type Protocol,
  type ProtocolTypes,
  majority,
  majoritySize,
  type SheetLens,
} from "../../protocols/core/index.ts";
import { singleDecreeSheet } from "../../protocols/single-decree/index.ts";
import { agreement } from "../../protocols/properties/index.ts";
import { formatCount } from "../../text/index.ts";
import type { Stage } from "../../tools/verify/index.ts";
import type { ProcessClass } from "./class-source.ts";
import {
  after,
  asks,
  asProperties,
  decides,
  lateReports,
  loneAcceptor,
  narrated,
  oddVotes,
  proofOf,
  quorumsIntersect,
  rulesOf,
  splitRun,
  stillDecides,
  undisturbedBallots,
  votingProperties,
  withInvariant,
} from "./paxos-checks.ts";
import { oneVoteInABallot, type Rules } from "./paxos-proof.ts";
import { PaxosRehearsal, Habits } from "./paxos-runs.ts";
import { stuckRun } from "./progress.ts";
import { withOutsiders } from "./rehearsal.ts";
import { sizes, wardNames, type Checks, type ScriptedRun } from "./subject.ts";

type V = ProtocolTypes;

interface FastProposal {
  readonly kind: "fastProposal";
  readonly value: string;
}

const isProposal = (message: unknown): message is FastProposal =>
  (message as FastProposal).kind === "fastProposal";
const isFast = ({ round }: Ballot): boolean => round === 1;

/** The Mayor is the only coordinator, so a round needs no node in its name. */
const roundOf = ({ round }: Ballot): string => `round ${round}`;
const inRounds = (text: string): string => text.replaceAll(/(?:ballot )?(\d+):\d+/g, "round $1");

const withFastRound = (sheet: SheetLens<unknown>): SheetLens<unknown> => ({
  ...sheet,
  ...({ isFast, label: roundOf } as object),
  read: (message) => (isProposal(message) ? [] : sheet.read(message)),
});

/** The sheet of the listing, with the quorums that it ought to use. */
export const fastRoundSheet = (n: number): SheetLens<unknown> =>
  withFastRound({
    ...(singleDecreeSheet(majority(nodes(n))) as SheetLens<unknown>),
    isChosenBy: (voters, ballot) =>
      voters.length >= (isFast(ballot as Ballot) ? Math.ceil((3 * n) / 4) : majoritySize(n)),
  });

/** The phrases of Paxos in the words of lesson 08, with the clients' messages. */
function phrasesFor(paxos: Phrasebook<V>): Phrasebook<V> {
  const picture = paxos.picture as Picture<V>;
  const sheet = picture.sheet!;
  const faceOf = ({ value }: FastProposal): Face => ({ word: "proposal", glyphs: [{ token: value }] });
  return {
    ...paxos,
    letter: (message, name) =>
      isProposal(message)
        ? `the proposal ${formatData(message.value)}`
        : inRounds(paxos.letter(message, name)),
    act: (message, name) =>
      isProposal(message) ? `proposes ${formatData(message.value)}` : inRounds(paxos.act(message, name)),
    wish: (request, name) => `${paxos.wish(request, name)} in a classic round`,
    picture: {
      ...picture,
      face: (message, name) => (isProposal(message) ? faceOf(message) : picture.face(message, name)),
      sheet: withFastRound(sheet),
    } satisfies Picture<V>,
  };
}

interface Client {
  readonly value: string;
  /** The acceptors that its proposal can reach. */
  readonly reaches: readonly NodeId[];
}

const rulesFor = (habits: Habits, n: number): Rules => ({
  ...rulesOf(habits, n, "lesson 02's proof"),
  ballotInWords: roundOf,
});

const reachingAll = (n: number, values = ["drains", "pumps"]): readonly Client[] =>
  values.map((value) => ({ value, reaches: nodes(n) }));

/** The acceptors are followed by the Mayor, and then by the clients. */
function modelOf(
  habits: Habits,
  Class: ProcessClass,
  n: number,
  classic: readonly string[],
  clients = reachingAll(n),
): Model<V> {
  const paxos = narrated(habits, Class, n);
  const protocol: Protocol<V> = paxos.phrases
    ? { ...paxos, phrases: phrasesFor(paxos.phrases as Phrasebook<V>) }
    : paxos;
  const model: Model<V> = {
    protocol,
    nodes: [...wardNames(n), "the Mayor", ...["Desai", "Patil"].slice(0, clients.length)],
    requests: classic.map((value) => asks(n, value)),
    requestOrder: "listed",
    properties: [...asProperties([agreement()]), ...votingProperties(habits, rulesFor(habits, n))],
    sometimes: [decides],
    network: { kind: "set" },
  };
  const proposals = clients.flatMap(({ value, reaches }, client) =>
    reaches.map((to) => ({ from: n + 1 + client, to, message: { kind: "fastProposal", value } })),
  );
  return withOutsiders(model, [n + 1, n + 2], proposals);
}

/** Desai only listens, to the votes that were cast before the start. */
const afterRun = (habits: Habits, Class: ProcessClass, run: PaxosRehearsal, wanted: string): Model<V> =>
  after(run, run.n + 1, modelOf(habits, Class, run.n, [wanted], [{ value: "", reaches: [] }]));

function fastVotes(Class: ProcessClass, values: readonly string[]): PaxosRehearsal {
  const run = new PaxosRehearsal(Class, values.length, true);
  for (const [node, value] of values.entries()) run.voteFast(node, value);
  return run;
}

/** Decides the drains in the fast round with as few votes as possible, gives the pumps the others, and lets the Mayor hear those first. */
function collision(run: PaxosRehearsal, order: readonly NodeId[], silent: number): string {
  const { n } = run;
  let votes = 0;
  for (; votes < n && run.decisions.length === 0; votes++) {
    run.voteFast(order[votes]!, "drains");
    run.accept(n, [order[votes]!]);
  }
  for (const node of order.slice(votes + silent)) run.voteFast(node, "pumps");
  // A small fast quorum can decide both values at once.
  run.accept(n, order.slice(votes));
  if (run.disagrees)
    return `${formatCount(n, "acceptor")}, where two fast quorums of ${votes} need not have one in common`;
  const promises = run.prepare(n, "pumps", order.toReversed());
  run.accept(n, order);
  const quorums = `${formatCount(n, "acceptor")}, a fast quorum of ${votes} and ${formatCount(promises, "promise")}`;
  return promises + 2 * votes > 2 * n ? quorums : `${quorums}, where c + 2q is not more than 2N`;
}

/** The model for a run that was played by hand, in which Desai sends what that run has used. */
const replaying = (habits: Habits, Class: ProcessClass, { n, supplied }: PaxosRehearsal): Model<V> => ({
  ...withOutsiders(modelOf(habits, Class, n, ["pumps"], [{ value: "", reaches: [] }]), [n + 1], supplied),
  properties: asProperties([agreement()]),
});

function splitQuorums(habits: Habits): ScriptedRun | string {
  for (const n of sizes) {
    // The value that wins a tie may be the one with the lowest acceptor, or the one with the highest.
    const plays = [
      (run: PaxosRehearsal): string => splitRun(run, n, n),
      ...[nodes(n), nodes(n).toReversed()].flatMap((order) =>
        [0, 1].map((silent) => (run: PaxosRehearsal) => collision(run, order, silent)),
      ),
    ];
    for (const play of plays) {
      const run = new PaxosRehearsal(habits.Class, n, true);
      const name = play(run);
      if (run.disagrees)
        return { name, script: run.script, modelOf: (Class) => replaying(habits, Class, run) };
    }
  }
  return quorumsIntersect;
}

function stagesOf(habits: Habits, Class: ProcessClass): readonly Stage<V>[] {
  const smallest = modelOf(habits, Class, 3, ["pumps"]);
  const largest = modelOf(habits, Class, 5, ["roads", "pumps", "drains"]);
  return [
    // Without "learned implies chosen", an attack goes on until it has done real harm.
    {
      name: "three acceptors and two rounds",
      model: { ...smallest, properties: smallest.properties!.slice(0, 2) },
    },
    {
      name: "three acceptors and two classic rounds",
      model: modelOf(habits, Class, 3, ["drains", "pumps"], []),
    },
    {
      name: "five acceptors that have voted four to one in the fast round",
      model: afterRun(
        habits,
        Class,
        fastVotes(Class, ["drains", "drains", "pumps", "drains", "drains"]),
        "pumps",
      ),
    },
    {
      name: "three acceptors and an empty value in the fast round",
      model: modelOf(habits, Class, 3, [], reachingAll(3, ["", "pumps"])),
    },
    {
      name: "four acceptors that have voted three to one for an empty value",
      model: afterRun(habits, Class, fastVotes(Class, ["", "", "", "pumps"]), "pumps"),
    },
    {
      name: "round 11, after a vote in round 9 and an empty value chosen in round 10",
      model: afterRun(habits, Class, oddVotes(habits, Class, 3), "roads"),
    },
    {
      name: "five acceptors and four rounds",
      model: withInvariant(habits, rulesFor(habits, 5), largest),
      runs: 1_000,
    },
  ];
}

export function fastPaxosChecks(Listed: ProcessClass): Checks {
  const habits = new Habits(Listed, true);
  const small = (Class: ProcessClass): Model<V> => modelOf(habits, Class, 3, []);
  const steps = [oneVoteInABallot(rulesFor(habits, 3))];
  const more = ["drains", "pumps", ""].map((value) => ({
    from: 4,
    to: 2,
    message: { kind: "fastProposal", value },
  }));
  return {
    stages: (Class) => stagesOf(habits, Class),
    missing: habits.missing,
    proof(model) {
      const rules = rulesFor(habits, (model.nodes as readonly string[]).indexOf("the Mayor"));
      return habits.missing.length > 0
        ? []
        : [...asProperties([oneVoteInABallot(rules)]), ...proofOf(habits, rules)];
    },
    quorums: () => splitQuorums(habits),
    steps: [
      () => lateReports(habits, (Class, run) => replaying(habits, Class, run)),
      () => loneAcceptor(habits, small, { rules: rulesFor(habits, 3), steps, more }),
    ],
    progress: () =>
      stuckRun(
        Listed,
        small,
        undisturbedBallots(habits),
        stillDecides(habits, "three acceptors and the fast round"),
      ),
  };
}
