/** The checks of the listings of lessons 02 and 03. They know a program only by what its nodes send, save and decide. */
import { explore, type Model, type Sometimes } from "../../engine/check/index.ts";
import {
  formatBallot,
  markPure,
  nodes,
  protocolOf,
  sameData,
  subsetsOfSize,
  type Effect,
  type NodeId,
  type Picture,
  type Property,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { agreement, learnedIsChosen, oneValueChosen, validity } from "../../protocols/properties/index.ts";
import { voteIn } from "../../protocols/single-decree/index.ts";
import { formatCount, formatList } from "../../text/index.ts";
import { playIn, type Stage } from "../../tools/verify/index.ts";
import type { ProcessClass } from "./class-source.ts";
import { noRival } from "./no-rival.ts";
import {
  acceptorSteps,
  oneValueInABallot,
  proposerSteps,
  reportsAreProposals,
  type Rules,
} from "./paxos-proof.ts";
import { paxosProtocol } from "./paxos-protocol.ts";
import { PaxosRehearsal, Habits, propose } from "./paxos-runs.ts";
import { stuckRun, type Attempt } from "./progress.ts";
import { withOutsiders, type Envelope, type Message } from "./rehearsal.ts";
import { sizes, wardNames, type Checks, type Request, type ScriptedRun } from "./subject.ts";

type V = ProtocolTypes;

export const asks = (node: NodeId, value: string): Request => ({ node, request: propose(value) });

export const decides: Sometimes<V> = {
  name: "a value is decided",
  event: (_, event) => event.kind === "decide",
};

export const asProperties = (properties: readonly unknown[]): readonly Property<V>[] =>
  (properties as readonly Property<V>[]).map((property) => markPure(property));

export const rulesOf = (habits: Habits, n: number, proof = "the proof"): Rules => ({
  n,
  proof,
  isAbove: (a, b) => habits.isAbove(a, b),
  isChosenBy: (voters, ballot) => habits.isChosenBy(n, voters, ballot),
  ballotInWords: (ballot) => `ballot ${formatBallot(ballot)}`,
});

/** The properties of the votes, which are judged by the program's own quorums. */
export function votingProperties(habits: Habits, rules: Rules): readonly Property<V>[] {
  const lens = { ...rules, voteIn: voteIn as never };
  return habits.showsVotes(rules.n) ? asProperties([oneValueChosen(lens), learnedIsChosen(lens)]) : [];
}

/** A protocol whose messages are narrated and drawn, if they are still those of the lesson. */
export function narrated(habits: Habits, Class: ProcessClass, n: number): Protocol<V> {
  if (habits.missing.length > 0) return habits.withValues(protocolOf(Class, n));
  const protocol = paxosProtocol(Class, n, Class.name) as unknown as Protocol<V>;
  const picture = protocol.phrases!.picture as Picture<V>;
  const sheet = { ...picture.sheet!, ...({ isChosenBy: rulesOf(habits, n).isChosenBy } as object) };
  return habits.withValues({ ...protocol, phrases: { ...protocol.phrases, picture: { ...picture, sheet } } });
}

function modelOf(
  habits: Habits,
  Class: ProcessClass,
  n: number,
  requests: readonly Request[],
  crashes = 0,
): Model<V> {
  return {
    protocol: narrated(habits, Class, n),
    nodes: wardNames(n),
    requests,
    requestOrder: "listed",
    properties: [...asProperties([agreement(), validity()]), ...votingProperties(habits, rulesOf(habits, n))],
    sometimes: [decides],
    network: { kind: "set" },
    crashes: { most: crashes },
  };
}

/** A model for random runs, which also checks the invariant of the proof. */
export const withInvariant = (habits: Habits, rules: Rules, model: Model<V>): Model<V> =>
  habits.missing.length > 0
    ? model
    : { ...model, properties: [...model.properties!, ...asProperties([noRival(rules)])] };

/**
 * Starts a model after a run, of which only the votes remain.
 * @param witness the node that is sent those votes, from which the properties and the sheet learn of them.
 */
export function after(run: PaxosRehearsal, witness: NodeId, model: Model<V>): Model<V> {
  const votes = (effects: readonly Effect<V>[]): readonly Effect<V>[] =>
    effects
      .flatMap((effect) =>
        effect.kind === "send" && (effect.message as Message).kind === "accepted"
          ? { ...effect, to: witness }
          : [],
      )
      .filter((vote, at, all) => all.findIndex((other) => sameData(other, vote)) === at);
  return {
    ...run.before(model, votes),
    properties: model.properties!.filter(({ name }) => name !== "validity"),
  };
}

/** Some bugs need unusual data: rounds that sort differently as strings, and a value that is falsy. */
export function oddVotes({ hasMayor }: Habits, Class: ProcessClass, next: NodeId): PaxosRehearsal {
  const [run, proposer] = [new PaxosRehearsal(Class, 3, hasMayor), hasMayor ? 3 : 1];
  for (const [round, value, voters] of [
    [9, "pumps", [0]],
    [10, "", [1, 2]],
  ] as const) {
    run.skipTo(proposer, round, value);
    run.prepare(proposer, value, [1, 2, 0]);
    run.voteUnheard(proposer, voters);
  }
  run.skipTo(next, 11, "roads");
  return run;
}

/** Decides the drains with the first acceptors, and then asks the last ones for promises. */
export function splitRun(run: PaxosRehearsal, first: NodeId, second: NodeId): string {
  const [upwards, downwards] = [nodes(run.n), nodes(run.n).toReversed()];
  run.prepare(first, "drains", upwards);
  const votes = run.accept(first, upwards);
  const promises = run.prepare(second, "pumps", downwards);
  run.accept(second, downwards);
  return `${formatCount(run.n, "acceptor")}, where ${formatCount(votes, "vote")} and ${formatCount(promises, "promise")} need not have one in common`;
}

export const quorumsIntersect =
  "Tried the quorums for 1 to 12 acceptors: they intersect as the proof requires.";

function splitQuorums(habits: Habits): ScriptedRun | string {
  for (const n of sizes) {
    const run = new PaxosRehearsal(habits.Class, n);
    const name = splitRun(run, Math.min(1, Math.max(0, n - 2)), n - 1);
    const model = (Class: ProcessClass): Model<V> => ({
      ...modelOf(habits, Class, n, [asks(0, "drains"), asks(n - 1, "pumps")]),
      properties: asProperties([agreement()]),
    });
    if (run.disagrees) return { name, script: run.script, modelOf: model };
  }
  return quorumsIntersect;
}

/**
 * Lets three of five acceptors decide the drains after two others have voted for the pumps, and then gives a last ballot every
 * quorum of reports. Three nodes cannot show a rule that counts the reports, or that takes the second highest.
 */
export function lateReports(
  habits: Habits,
  modelOf: (Class: ProcessClass, run: PaxosRehearsal) => Model<V>,
): ScriptedRun | string {
  const [name, proposer] = [
    "five acceptors, two of which report earlier votes for another value",
    habits.proposerIn(5),
  ];
  for (const order of [nodes(5), nodes(5).toReversed()])
    for (const losers of [[order.slice(0, 2)], [[order[0]!], [order[1]!]]])
      for (const heard of subsetsOfSize(order, 3)) {
        if (!heard.includes(order[2]!)) continue;
        const [run, winners] = [new PaxosRehearsal(habits.Class, 5, habits.hasMayor), order.slice(2)];
        for (const [at, voters] of losers.entries()) {
          if (habits.hasMayor && at === 0) for (const node of voters) run.voteFast(node, "pumps");
          else run.prepare(proposer, "pumps", order.toReversed());
          run.voteUnheard(proposer, voters);
        }
        for (const [value, acceptors] of [
          ["drains", winners],
          ["pumps", heard],
        ] as const) {
          const all = [...new Set([...acceptors, ...order])];
          run.prepare(proposer, value, all);
          run.accept(proposer, all);
        }
        if (run.disagrees) return { name, script: run.script, modelOf: (Class) => modelOf(Class, run) };
      }
  return `Tried ${name}: the next ballot adopts the chosen one.`;
}

interface LoneAcceptor {
  readonly rules: Rules;
  /** Further properties, and the proposals of a fast round. */
  readonly steps?: readonly unknown[];
  readonly more?: readonly Envelope[];
  readonly crashes?: number;
}

/**
 * Gives one acceptor the requests of several ballots in every order, which reaches further than any search of a whole system.
 * @param others its model, in which it is node 2.
 */
export function loneAcceptor(
  habits: Habits,
  others: (Class: ProcessClass) => Model<V>,
  { rules, steps = [], more = [], crashes = 0 }: LoneAcceptor,
): ScriptedRun | string {
  const ballots = [
    [1, "drains"],
    [9, "drains"],
    [10, ""],
  ] as const;
  const requests = (habits.hasMayor ? [3] : [0, 1]).flatMap((proposer) =>
    ballots.flatMap(([round, value], at) => {
      const run = new PaxosRehearsal(habits.Class, 3, habits.hasMayor);
      run.skipTo(proposer, round, value);
      const since = run.sent.length;
      run.prepare(proposer, proposer === 1 && at > 0 ? "pumps" : value, [0, 1, 2]);
      return ["prepare", "accept"].flatMap((kind) =>
        run
          .sentOf(kind, since)
          .slice(0, 1)
          .map((sent) => ({ ...sent, to: 2 })),
      );
    }),
  );
  const isProposed = ({ ballot, value }: { readonly ballot: unknown; readonly value: unknown }): boolean => {
    const classic = requests.filter(({ message }) => sameData(message["ballot"], ballot));
    return (classic.length > 0 ? classic : more).some(({ message }) => message["value"] === value);
  };
  const properties = asProperties([
    ...steps,
    ...acceptorSteps(rules),
    reportsAreProposals(rules, isProposed),
  ]);
  const modelWith =
    (messages: readonly Envelope[]) =>
    (Class: ProcessClass): Model<V> => {
      const { sometimes: _, ...model } = others(Class);
      const outsiders = [0, 1, 3, 4, 5];
      return {
        ...withOutsiders(model, outsiders, messages),
        requests: [],
        properties,
        crashes: { most: crashes, nodes: [2] },
      };
    };
  const name = `one acceptor that gets the requests of ${formatCount(requests.length / 2, "ballot")} in any order${crashes > 0 ? ", and may crash twice" : ""}`;
  const { violation, ended } = explore(modelWith([...requests, ...more])(habits.Class), { states: 50_000 });
  if (violation === null)
    return `${ended === "exhausted" ? "Proved" : "Only tried"} for ${name}: it keeps its promises, and reports its highest vote.`;
  const { script } = violation;
  const used = [...requests, ...more].filter((sent) =>
    script.some((action) => "message" in action && sameData(action.message, sent.message)),
  );
  return { name, script, modelOf: modelWith(used) };
}

/** Restarts a proposer after each of its first ballots, in none of which it has taken part as an acceptor. */
function restartedProposer(habits: Habits, rules: Rules): ScriptedRun | string {
  const name = "a proposer that restarts after each of its first five ballots";
  const model = (Class: ProcessClass): Model<V> => ({
    ...modelOf(habits, Class, 3, [], 1),
    properties: asProperties([oneValueInABallot(rules)]),
  });
  for (let ballots = 1; ballots <= 5; ballots++) {
    const run = new PaxosRehearsal(habits.Class, 3);
    for (let ballot = 0; ballot < ballots; ballot++) run.prepare(0, "drains", [1, 2]);
    run.restart(0);
    for (let ballot = 0; ballot < ballots; ballot++) run.prepare(0, "pumps", [1, 2]);
    if (playIn(model(habits.Class), run.script).violation !== null)
      return { name, script: run.script, modelOf: model };
  }
  return `Tried ${name}: no ballot gets two values.`;
}

/** Two ballots, because a proposer's first one may be below a rival's. */
export function undisturbedBallots(habits: Habits): readonly Attempt[] {
  return habits.workingSets.map((acceptors) => {
    const proposer = habits.hasMayor ? 3 : acceptors[0]!;
    const live = [...new Set([proposer, ...acceptors])];
    const down = wardNames(3).filter((_, node) => !acceptors.includes(node));
    const name = habits.hasMayor ? "the Mayor" : wardNames(3)[proposer]!;
    return {
      live,
      play(run) {
        for (let ballots = 0; ballots < 2 && run.decisions.length === 0; ballots++) {
          run.request(proposer, propose("roads"));
          run.deliver(
            ({ to }) => live.includes(to),
            () => run.decisions.length > 0,
          );
        }
      },
      failure: `In the end ${name} runs two ballots undisturbed${down.length > 0 ? `, with only ${formatList(down)} down` : ""}, and neither decides.`,
    };
  });
}

export const stillDecides = ({ workingSets }: Habits, bounds: string): string =>
  `${bounds}: from every state, an undisturbed ballot still decides${workingSets[0]!.length === 3 ? ", but only if no acceptor is down" : ""}`;

/** What explains an attack, in the order in which a step that breaks several is blamed. */
export const proofOf = (habits: Habits, rules: Rules): readonly Property<V>[] =>
  habits.missing.length > 0
    ? []
    : asProperties([
        ...acceptorSteps(rules),
        ...proposerSteps(rules, habits.promisesFor(rules.n)),
        noRival(rules, "the value-selection rule"),
        { ...learnedIsChosen({ ...rules, voteIn: voteIn as never }), name: "the learning rule" },
      ]);

const twoBallots = [asks(0, "drains"), asks(1, "pumps")];
const threeBallots = [...twoBallots, asks(0, "roads")];
const rivals = [0, 1, 2, 0, 1].map((node) => asks(node, ["drains", "pumps", "roads"][node]!));

function checksWith(habits: Habits, stages: Checks["stages"], proof: string, crashes: number): Checks {
  const small = (Class: ProcessClass): Model<V> => modelOf(habits, Class, 3, twoBallots);
  return {
    stages,
    missing: habits.missing,
    proof: (model) => proofOf(habits, rulesOf(habits, (model.nodes as readonly string[]).length, proof)),
    quorums: () => splitQuorums(habits),
    steps: [
      () =>
        lateReports(habits, (Class) => ({
          ...modelOf(habits, Class, 5, rivals),
          properties: asProperties([agreement()]),
        })),
      () =>
        loneAcceptor(habits, small, {
          rules: rulesOf(habits, 3, proof),
          crashes: 2 * crashes,
        }),
      ...(crashes > 0 ? [() => restartedProposer(habits, rulesOf(habits, 3, proof))] : []),
    ],
    progress: () =>
      stuckRun(
        habits.Class,
        (Class) => ({ ...small(Class), crashes: { most: crashes, strikes: "between steps" } }),
        undisturbedBallots(habits),
        stillDecides(
          habits,
          crashes > 0 ? "three nodes, two ballots and a crash" : "three nodes and two ballots",
        ),
      ),
  };
}

const randomModelOf = (habits: Habits, Class: ProcessClass, n: number, crashes = 0): Model<V> =>
  withInvariant(habits, rulesOf(habits, n), modelOf(habits, Class, n, rivals, crashes));

export function paxosChecks(Listed: ProcessClass): Checks {
  const habits = new Habits(Listed, false);
  const stages = (Class: ProcessClass): readonly Stage<V>[] => [
    { name: "three nodes and two ballots", model: modelOf(habits, Class, 3, twoBallots) },
    { name: "three nodes and three ballots", model: modelOf(habits, Class, 3, threeBallots) },
    ...(habits.missing.length > 0
      ? []
      : [
          {
            name: "round 11, after a vote in round 9 and an empty value chosen in round 10",
            model: after(oddVotes(habits, Class, 0), 0, modelOf(habits, Class, 3, [asks(0, "roads")])),
          },
        ]),
    { name: "five nodes and five ballots", model: randomModelOf(habits, Class, 5), runs: 1_000 },
  ];
  return checksWith(habits, stages, "the proof", 0);
}

export function durablePaxosChecks(Listed: ProcessClass): Checks {
  const habits = new Habits(Listed, false);
  const stages = (Class: ProcessClass): readonly Stage<V>[] => [
    { name: "three nodes, two proposers and a crash", model: modelOf(habits, Class, 3, twoBallots, 1) },
    {
      name: "three nodes, two ballots of one proposer, and a crash",
      model: modelOf(habits, Class, 3, [asks(0, "drains"), asks(0, "pumps")], 1),
    },
    { name: "three nodes and three ballots", model: modelOf(habits, Class, 3, threeBallots) },
    {
      name: "three nodes, five ballots and three crashes",
      model: randomModelOf(habits, Class, 3, 3),
      runs: 500,
    },
    {
      name: "three nodes, three ballots of one proposer, and two crashes of that node",
      model: {
        ...modelOf(habits, Class, 3, [asks(0, "drains"), asks(0, "drains"), asks(0, "pumps")]),
        crashes: { most: 2, nodes: [0] },
      },
    },
  ];
  return checksWith(habits, stages, "lesson 02's proof", 1);
}
