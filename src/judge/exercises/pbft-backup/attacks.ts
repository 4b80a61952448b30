/** Runs in which a faulty primary tries to get two requests committed at one sequence number, or to stop the group. */
import * as fc from "fast-check";
import { nodes, sameData } from "../../../protocols/core/index.ts";
import { generated } from "../../core/generated.ts";
import type { Trial } from "../../core/trial.ts";
import { Adversary, tricks, type Attack, type Stage } from "./adversary.ts";
import { batchText, PbftCluster } from "./cluster.ts";
import { labels, prePrepare, replicasText, type Batch } from "./messages.ts";
import { reference, type PbftBackupModule } from "./reference.ts";

function play(module: PbftBackupModule, attack: Attack, trial: Trial, batches: readonly Batch[]): void {
  const cluster = new PbftCluster(module, trial, attack.faults, batches);
  const adversary = new Adversary(cluster, attack, batches);
  trial.note(
    () =>
      `With f = ${attack.faults}, the adversary controls ${replicasText(cluster.faulty)}, and votes for whatever it proposes. Only calls with a surprising result are shown.`,
  );
  for (const [nth, stage] of attack.stages.entries()) {
    if (nth > 0) adversary.advance(stage);
    adversary.propose(stage);
    const [first, ...later] = cluster.commits.filter(({ request }) => request.sequence === attack.sequence);
    if (first === undefined) continue;
    const rival = later.find(
      ({ replica, request }) => replica !== first.replica && !sameData(request.batch, first.request.batch),
    );
    const agrees = trial.invariant("agreement", rival === undefined, () => ({
      sentence: `At sequence number ${attack.sequence}, ${[first, rival!].map(({ replica, request }) => `replica ${replica} commits ${batchText(request.batch)} in view ${request.view}`).join(", and ")}.`,
      expected: "all correct replicas commit the same request at a sequence number",
    }));
    if (!agrees) return;
  }
}

const everybody = nodes(5);

const stage = (fields: Partial<Stage>): Stage => ({
  trick: "none",
  request: 0,
  informed: 5,
  connected: everybody,
  usesFirst: false,
  isDecoy: false,
  ...fields,
});

function scripts(faults: number): readonly (readonly Stage[])[] {
  const [quorum, last] = [nodes(faults + 1), 2 * faults];
  const overturn = (trick: Stage["trick"] = "none"): Stage => stage({ trick, request: 1 });
  // Request 0 commits at one replica, and has prepared at as few others as possible.
  const commit = stage({ informed: faults + 1, connected: quorum });
  const weakCommits = nodes(last + 1).flatMap((nth) =>
    nodes(nth + 1).map((end) => stage({ informed: nth + 1, connected: nodes(end + 1) })),
  );
  return [
    ...nodes(last).map((nth) => [stage({ informed: nth + 1 })]),
    ...weakCommits.map((one) => [one, overturn()]),
    ...tricks.map((trick) => [stage({ connected: [] }), commit, overturn(trick)]),
    // Votes from another view, or for another sequence number, are in the logs.
    [stage({ connected: [] }), stage({ informed: 1 }), overturn()],
    [stage({ connected: [0] }), stage({ informed: 1 }), overturn()],
    ...[1, 5].map((informed) => [
      stage({ isDecoy: true }),
      stage({ trick: "same view", informed, connected: informed === 1 ? everybody : [0] }),
      overturn(),
    ]),
    [stage({ isDecoy: true, connected: [] }), { ...commit, trick: "same view" }, overturn()],
    // The rival has prepared in an earlier view.
    ...[quorum, quorum.with(faults, last)].flatMap((connected) =>
      (["none", "reports the rival"] as const).map((trick) => [
        stage({ request: 1, connected: [last] }),
        stage({ connected, usesFirst: true }),
        overturn(trick),
      ]),
    ),
    [commit, overturn("reports the rival")],
    // Both requests have prepared before one of them commits, and the adversary reports the oldest certificate of either.
    ...[0, 1].map((request) => [
      stage({ connected: [] }),
      stage({ request: 1, connected: [last] }),
      stage({ connected: quorum, usesFirst: true }),
      stage({ trick: "reports the rival", request }),
    ]),
    // The only other commit is from an earlier view, and the rival has prepared since.
    [
      stage({ connected: [last] }),
      stage({ request: 1, connected: [], usesFirst: true }),
      stage({ connected: [0] }),
      overturn("reports the rival"),
    ],
    // Another pre-prepare comes between the two that conflict.
    [
      stage({ connected: quorum }),
      stage({ trick: "same view", isDecoy: true, connected: [] }),
      overturn("same view"),
    ],
    // A view in between orders the request again, but does not prepare it.
    [commit, stage({ connected: [] }), overturn()],
  ];
}

const settings: readonly Omit<Attack, "stages">[] = [
  { faults: 1, sequence: 1, forgery: "none", isFaultyFirst: true },
  { faults: 1, sequence: 2, forgery: "repeated votes", isFaultyFirst: false },
  { faults: 1, sequence: 1, forgery: "repeated votes", isFaultyFirst: true },
  { faults: 2, sequence: 1, forgery: "none", isFaultyFirst: true },
];

const inputs: fc.Arbitrary<Attack> = fc.record({
  faults: fc.constantFrom(1, 1, 2),
  sequence: fc.constantFrom(1, 2),
  forgery: fc.constantFrom<Attack["forgery"]>("none", "repeated votes", "wrong digest"),
  isFaultyFirst: fc.boolean(),
  stages: fc.array(
    fc.record({
      trick: fc.constantFrom(...tricks),
      request: fc.nat(1),
      informed: fc.constantFrom(5, 1, 2, 3, 4),
      connected: fc.subarray([...everybody]),
      usesFirst: fc.boolean(),
      isDecoy: fc.constantFrom(false, false, false, true),
    }),
    { minLength: 1, maxLength: 3, size: "max" },
  ),
});

const blaming = (rule: string): Record<string, string> =>
  Object.fromEntries(Object.keys(reference).map((name) => [name, rule]));

const attacks = (examples: readonly Attack[], count: number) =>
  generated<PbftBackupModule, Attack, readonly Batch[]>({
    labels,
    examples,
    inputs,
    count,
    play,
    faults: blaming("agreement"),
  })("agreement");

const basic = settings[0]!;

export const basicAttacks = attacks(
  [{ ...basic, stages: [stage({ informed: 2, connected: [0, 1] }), stage({ request: 1 })] }],
  0,
);

export const allAttacks = attacks(
  [
    { ...basic, forgery: "wrong digest", stages: [stage({ informed: 1 })] },
    ...settings.flatMap((one) => scripts(one.faults).map((stages) => ({ ...one, stages }))),
    {
      faults: 2,
      sequence: 1,
      forgery: "repeated votes",
      isFaultyFirst: false,
      stages: [stage({ connected: [0, 1, 2] }), stage({ request: 1 })],
    },
  ],
  10,
);

/** The faulty primary tells the first `informed` replicas about one request and the others about another, and falls silent. */
export const recovery = generated<PbftBackupModule, { faults: number; informed: number }, readonly Batch[]>({
  labels,
  examples: [0, 1, 3].map((informed) => ({ faults: 1, informed })),
  inputs: fc.record({ faults: fc.constant(2), informed: fc.nat(5) }),
  count: 1,
  faults: blaming("progress"),
  play(module, { faults: f, informed }, trial, batches) {
    const cluster = new PbftCluster(module, trial, f, batches);
    const { correct } = cluster;
    trial.note(
      () =>
        `With f = ${f}, the adversary controls ${replicasText(cluster.faulty)}, and never votes. Only calls with a surprising result are shown.`,
    );
    if (informed > 0) {
      cluster.offer(prePrepare(0, 1, batches[0]!, f), correct.slice(0, informed));
      cluster.offer(prePrepare(0, 1, batches[1]!, f), correct.slice(informed));
      cluster.vote(0, 1, correct, []);
    }
    // View f is the first one with a correct primary.
    const viewChanges = cluster.changeView(f);
    const orders = cluster.ask("ordersOf", viewChanges).map((order) => ({ ...order }));
    cluster.announce(f, viewChanges, orders);
    const sequence = (orders.at(-1)?.sequence ?? 0) + 1;
    cluster.offer(prePrepare(f, sequence, batches[2]!, f), correct);
    cluster.vote(f, sequence, correct, correct);
    const waiting = correct.filter(({ id }) => cluster.commits.every(({ replica }) => replica !== id));
    trial.check("progress", waiting.length === 0, () => ({
      sentence: `The faulty primary is replaced, and the correct primary of view ${f} proposes ${batchText(batches[2]!)}. All messages arrive, but the request does not commit at ${replicasText(waiting.map(({ id }) => id))}.`,
      expected: "the request commits at every correct replica",
    }));
  },
});
