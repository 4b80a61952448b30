import { describe, expect, it } from "vitest";
import { singleDecreePhrases } from "../../../../src/protocols/single-decree/index.ts";
import { branchesModel, twoBranches } from "../../../../src/course/scenarios/index.ts";
import {
  lyingSuccessor,
  onlyDadarHasPrepared,
} from "../../../../src/api/deprecated/scenarios/byzantine/lying-primary.ts";
import { resolutions } from "../../../../src/api/deprecated/scenarios/byzantine/resolutions.ts";
import {
  equivocatingProposer,
  lyingAcceptor,
  twoBlocks,
} from "../../../../src/api/deprecated/scenarios/byzantine/lying-paxos.ts";
import { lockedAlone } from "../../../../src/api/deprecated/scenarios/byzantine/locked-alone.ts";
import { nightWithLiar, splitByPrimary } from "../../../../src/api/scenarios.ts";
import { tell, type Trace } from "../../../../src/engine/sim/index.ts";
import { pbftPhrases, soundRules } from "../../../../src/protocols/pbft/index.ts";
import { player } from "../../../../src/figures/player/index.ts";
import { counterexample } from "../../../../src/tools/verify/counterexample.ts";
import { explore, type Model } from "../../../../src/engine/check/index.ts";
import { milliseconds, type Phrasebook, type ProtocolTypes } from "../../../../src/protocols/core/index.ts";
import { pbftAmongLiars } from "../../../../src/protocols/pbft/model.ts";
import { spaceTime } from "../../../../src/figures/index.ts";
import { pbftLabels } from "../../../../src/api/deprecated/figures/labels.ts";
import { equivocating } from "../../../../src/api/deprecated/protocols/byzantine.ts";
import { pbftLies } from "../../../../src/protocols/pbft/lies.ts";
import { extendsFrom } from "../../../../src/protocols/hotstuff/blocks.ts";
import { twoPhases } from "../../../protocols/hotstuff/two-phases.ts";

/** A run in words, for the report of a test. */
const storyOf = <V extends ProtocolTypes>(trace: Trace<V>, phrases: Phrasebook<V>): string =>
  tell(trace, phrases)
    .map(({ text }) => text)
    .join("\n");

describe("Paxos with a Byzantine node", () => {
  it("one acceptor that denies its vote gets two values chosen", ({ annotate }) => {
    const { run, trace, summary } = lyingAcceptor.run();
    expect(summary).toMatchObject({ property: "agreement (among correct nodes)", steps: 18 });
    expect(run.decisions.map(({ node, decision }) => [node, decision.value])).toEqual([
      [0, "drains"],
      [1, "pumps"],
    ]);
    return annotate(storyOf(trace, singleDecreePhrases));
  });

  it("one proposer that equivocates gets two values chosen", ({ annotate }) => {
    const { run, trace, summary } = equivocatingProposer.run();
    expect(summary).toMatchObject({ property: "agreement (among correct nodes)", steps: 12 });
    // There are several runs of this length, which differ in who learns first.
    expect(new Map(run.decisions.map(({ node, decision }) => [node, decision.value]))).toEqual(
      new Map([
        [1, "drains"],
        [2, "pumps"],
      ]),
    );
    return annotate(storyOf(trace, singleDecreePhrases));
  });
});

describe("twoBlocks with majority quorums", () => {
  it.each([
    { validators: 3, liars: 0, broken: false },
    { validators: 3, liars: 1, broken: true },
    { validators: 4, liars: 1, broken: false },
    { validators: 4, liars: 2, broken: true },
    { validators: 5, liars: 1, broken: true },
  ])(
    "$validators validators, of which $liars vote twice: a fork is possible: $broken",
    ({ broken, ...vote }) => {
      expect(twoBlocks(vote) !== null).toBe(broken);
    },
  );
});

describe("PBFT with fewer than 3f + 1 replicas", () => {
  it.for([
    { replicas: 3, liars: 1, steps: 4 },
    { replicas: 4, liars: 2, steps: 8 },
  ])(
    "$replicas replicas, $liars Byzantine: two requests are executed at sequence number 1",
    async ({ steps, ...few }, { annotate }) => {
      const { run, trace, summary } = splitByPrimary(few)!;
      expect(summary).toMatchObject({ property: "log agreement (among correct nodes)", steps });
      const executed = run.decisions.map(({ decision }) =>
        decision.kind === "executed" ? decision.executed.map(({ command }) => command) : [],
      );
      expect(executed).toEqual([["drains"], ["pumps"]]);
      await annotate(storyOf(trace, pbftPhrases));
    },
  );

  it("splitByPrimary rejects two replicas", () => {
    expect(() => splitByPrimary({ replicas: 2, liars: 1 })).toThrow("replicas must be 3 or 4; got 2.");
  });
});

const summariesWith = (rules: NonNullable<Parameters<typeof nightWithLiar.run>[0]>["rules"]) =>
  [1, 2, 3, 4, 5, 6].map((seed) => nightWithLiar.run({ seed, ...(rules && { rules }) }).summary);

it("PBFT answers every client, whichever of the first two primaries is Byzantine", () => {
  const summaries = summariesWith({});
  expect(new Set(summaries.map(({ liar }) => liar))).toEqual(new Set(["Bandra", "Kurla"]));
  for (const { problem, answers, liar, cutOff } of summaries) {
    expect(problem).toBeNull();
    expect(answers).toHaveLength(4);
    expect(cutOff).not.toBe(liar);
  }
});

it("a PBFT client that trusts the first reply can get a wrong result", () => {
  const answers = summariesWith({ believed: (replies) => replies[0] ?? null }).flatMap(
    (night) => night.answers,
  );
  expect(answers.some(({ plan, result }) => !result.endsWith(plan))).toBe(true);
});

/** What a learner reads of a shortest run that goes wrong. */
function describeCounterexample<V extends ProtocolTypes>(model: Model<V>) {
  const { run, story } = counterexample(model, explore(model).violation!);
  const { cards } = player(run, { title: "" }).playback;
  return { steps: story.map(({ text }) => text).join("\n"), disks: cards.flatMap(({ disk }) => disk) };
}

it("the player's cards show the locks of HotStuff replicas", () => {
  const { disks } = describeCounterexample(branchesModel({ locks: ({ b2 }) => b2, commits: ({ b2 }) => b2 }));
  expect(disks).toContainEqual(["locked on", "block 1"]);
});

it("a PBFT counterexample shows values instead of digests, and its cards show the log", () => {
  const names = ["Bandra", "Kurla", "Andheri"];
  const { steps, disks } = describeCounterexample(
    pbftAmongLiars({ names, liars: 1, plans: ["drains", "pumps"], numbers: 1 }),
  );
  expect(steps).toContain("prepares number 1 of view 0 (“drains”)");
  expect(steps).not.toContain("digest");
  expect(disks.map(([, value]) => value)).toContain("“drains”: committed");
});

const lies = pbftLies<readonly string[], string, string>();

describe("the PBFT scenario `resolutions`", () => {
  it("answers after five message delays, and its diagram shows views and sequence numbers", () => {
    const { summary, trace } = resolutions.run();
    expect(summary.answers).toEqual([
      { plan: "drains", result: "resolution 1: drains", after: milliseconds(50) },
    ]);
    expect(summary.problem).toBeNull();
    expect(spaceTime(trace, pbftLabels).svg).toContain("pre-prepare 0·1 drains");
  });

  it("keeps the logs identical although the primary equivocates", () => {
    const { books, answers, problem } = resolutions.run({
      motions: [
        { plan: "drains", node: 3, at: 0 },
        { plan: "pumps", node: 2, at: milliseconds(1) },
      ],
      faulty: { 0: equivocating(lies, [2, 3]) },
    }).summary;
    expect(problem).toBeNull();
    expect(answers).toHaveLength(2);
    expect(new Set(Object.values(books).map((book) => book.join()))).toEqual(new Set(["drains,pumps"]));
  });

  it("loses agreement to a Byzantine new primary only if its new view is not verified", () => {
    expect(resolutions.run(lyingSuccessor).summary.problem).toBeNull();
    expect(resolutions.run({ ...lyingSuccessor, rules: { isJustified: () => true } }).summary.problem).toBe(
      "At sequence number 1, Bandra executes drains but Dadar executes pumps.",
    );
  });

  it("loses agreement without Byzantine nodes if replicas execute merely prepared requests", () => {
    const { isPrepared } = soundRules<string>();
    expect(resolutions.run(onlyDadarHasPrepared).summary.problem).toBeNull();
    expect(
      resolutions.run({ ...onlyDadarHasPrepared, rules: { mayExecute: isPrepared } }).summary.problem,
    ).toMatchInlineSnapshot(`"At sequence number 1, Dadar executes drains but Andheri executes nothing."`);
  });
});

describe("HotStuff: a conflicting branch that arrives too late", () => {
  it("is not executed, because replicas are locked", () => {
    const { executed, problem } = twoBranches.run().summary;
    expect(problem).toBeNull();
    expect(executed).toEqual({ Kurla: ["drains"], Andheri: [], Dadar: [] });
  });

  it("is executed if replicas ignore their locks", () => {
    const { problem } = twoBranches.run({ rules: { safeNode: () => true } }).summary;
    expect(problem).toMatchInlineSnapshot(`"Kurla executes the drains first, and Andheri the pumps"`);
  });
});

describe("HotStuff: a conflicting branch with a later certificate", () => {
  it("is executed by all correct replicas, including the locked one", () => {
    const { executed } = twoBranches.run({ second: "in time" }).summary;
    expect(executed).toEqual({ Kurla: ["pumps"], Andheri: ["pumps"], Dadar: ["pumps"] });
  });

  it("stalls if a locked replica never votes for another branch", () => {
    const { executed } = twoBranches.run({
      second: "in time",
      rules: { safeNode: ({ justify }, lockedQC, tree) => extendsFrom(tree, justify, lockedQC) },
    }).summary;
    expect(Object.values(executed).flat()).toEqual([]);
  });
});

it("in two-phase HotStuff, a single locked replica blocks successive correct leaders", () => {
  const { views, executedAfter } = lockedAlone.run({ rules: twoPhases }).summary;
  expect(views.slice(0, 2)).toEqual([
    { view: 2, leader: "Kurla", refusedBy: ["Andheri"] },
    { view: 3, leader: "Andheri", refusedBy: ["Kurla"] },
  ]);
  expect(executedAfter).toBeGreaterThan(4 * lockedAlone.run().summary.executedAfter!);
});

it("in three-phase HotStuff, no locked replica refuses the next leader's proposal", () => {
  const { views, executedAfter } = lockedAlone.run().summary;
  expect(views.flatMap(({ refusedBy }) => refusedBy)).toEqual([]);
  expect(executedAfter).not.toBeNull();
});
