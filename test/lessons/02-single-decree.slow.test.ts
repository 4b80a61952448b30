import type * as Core from "paxoslab/core";
import { expect, test } from "vitest";
import { findDependencies } from "../../src/lab/shared/needed-cells.ts";
import { written } from "./lessons.ts";
import { decides } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { editedTo, knobAt } from "./support/settings.ts";
import { expectEdits } from "./support/suggested-edits.ts";

const { read, rerun, textOf, correctChoice } = await runLesson("02-single-decree", {
  "by-hand-witness": decides("Andheri"),
});

test("without faults, a decision takes two round trips", async () => {
  expect(await read(({ faultFree }) => faultFree.decisions[0]!.at)).toBe(40_000);
});

test("the first sheet has three ballots with one vote each, as the question says, and gives no fourth away", async () => {
  const lines = (await read(({ scatteredSheet }) => scatteredSheet.text)).split("\n").slice(1);
  const votes = lines.map((line) => [
    line.slice(0, 3),
    ...[...line.matchAll(/(\w+): [^;:]*voted for (\w+)/g)].map(([, name, value]) => `${name} ${value}`),
  ]);
  expect(votes).toEqual([
    ["1:0", "Bandra drains"],
    ["1:1", "Kurla pumps"],
    ["1:2", "Andheri drains"],
  ]);
});

test("each ring of the proof is on a box that shows its step", async () => {
  const [whole, told] = await read(({ proofSheets }) => proofSheets.map(({ text }) => text));
  expect(whole).toMatch(/^b proposes.*Dadar: promised, voted for drains \(votes in b\).*Verdict: chosen/m);
  expect(whole).toMatch(/^b′ proposes.*Dadar: closed \(too late\)/m);
  expect(whole).toMatch(/^c proposes.*Colaba: promised and reported b′/m);
  expect(whole).toContain("Dadar: promised and reported b (promises c)");
  expect(told).toMatch(
    /Dadar: voted for drains \(b or higher\).*Colaba: voted for drains \(highest\).*must propose drains/s,
  );
});

test("the sheets of the fourth ballot show the pumps chosen at 2:0, and that Bandra has not heard from Andheri", async () => {
  const [whole, told] = await read(({ scatteredEnd, scatteredView }) => [
    scatteredEnd.text,
    scatteredView.text,
  ]);
  expect(whole).toMatch(/^2:0 of Bandra.*Verdict: chosen pumps/m);
  expect(told).toContain("Andheri is silent.");
});

test("the sheets of the cloudburst show two chosen ballots, three reports, and the rule that the exercise breaks", async () => {
  const [whole, withRoles, told, ignoring] = await read(
    ({ rain: { cloudburstRun }, ownRolesRun, yourRun }, { voteSheet }) => [
      voteSheet(cloudburstRun.trace).text,
      voteSheet(ownRolesRun.trace).text,
      voteSheet(cloudburstRun.trace, { seenBy: "1:1" }).text,
      voteSheet(yourRun.trace).text,
    ],
  );
  for (const sheet of [whole, withRoles]) {
    expect(sheet).toMatch(/^1:0 .*Verdict: chosen drains\.\n1:1 .*Verdict: chosen drains/m);
    expect(sheet).not.toContain("a rule is broken");
  }
  expect(told).toContain("Kurla, Andheri and Dadar: promised and reported 1:0. Verdict: must propose drains");
  expect(ignoring).toContain("1:1 of Kurla proposes pumps (a rule is broken: ignored 1:0)");
});

test("an acceptor that has missed a prepare votes at its ballot, and raises its promise", async () => {
  const { state, effects } = await read(async ({ Paxos }, { load }) => {
    const protocol = (await load<typeof Core>("paxoslab/core")).protocolOf(Paxos, 3);
    const context = { self: 1, now: 0 };
    const prepare = { kind: "prepare", ballot: { round: 1, node: 0 } } as const;
    const accept = { kind: "accept", ballot: { round: 1, node: 2 }, value: "pumps" } as const;
    const promised = protocol.step(
      protocol.initial(1),
      { kind: "message", from: 0, message: prepare },
      context,
    );
    const next = protocol.step(promised.state, { kind: "message", from: 2, message: accept }, context);
    return { state: { promised: next.state.promised }, effects: next.effects };
  });
  expect([state.promised, effects]).toMatchObject([
    { round: 1, node: 2 },
    [{ message: { kind: "accepted" } }],
  ]);
  expect(correctChoice("ask-missed-prepare")).toBe("It votes, and raises its promise to 1:2.");
});

test("two votes at one ballot are chosen, and bind a proposer that hears of only one", async () => {
  const text = await read(({ togetherSheet }) => togetherSheet.text);
  expect(text).toMatch(
    /1:2 of Andheri proposes drains.*Verdict: chosen drains\.\n2:0 of Bandra proposes drains/,
  );
});

test("the pumps are chosen although two of three acceptors had voted for the drains", async () => {
  const voters = await read(({ scattered }, { whoSent }) =>
    whoSent(scattered, { kind: "accepted", value: "drains" }),
  );
  expect(voters).toEqual(["Bandra", "Andheri"]);
  expect(await read(({ scattered }, { chosenIn }) => chosenIn(scattered))).toMatchObject([
    { value: "pumps", ballot: { round: 2, node: 0 } },
  ]);
  expect(correctChoice("ask-scattered-votes")).toBe("Yes, if the next proposer hears from Bandra and Kurla.");
});

test("the drains are chosen before the cloudburst, and learned only after Kurla proposes them again", async () => {
  const { chosen, decisions, cloudburstAt, proposers } = await read(
    ({ rain: { cloudburstRun, cloudburstAt } }, { chosenIn, whoSent }) => ({
      chosen: chosenIn(cloudburstRun.trace)[0]!,
      decisions: cloudburstRun.decisions,
      cloudburstAt,
      proposers: whoSent(cloudburstRun.trace, "accept"),
    }),
  );
  expect(chosen.at).toBe(30_000);
  expect(chosen.at).toBeLessThan(cloudburstAt * 1000);
  expect(decisions[0]!.at).toBeGreaterThan(cloudburstAt * 1000);
  expect(new Set(decisions.map(({ decision }) => decision.value))).toEqual(new Set(["drains"]));
  expect(correctChoice("rain-story-guess")).toBe(
    "The drains, chosen when the third acceptor voted in Bandra's ballot.",
  );
  expect(textOf("two-moments")).toMention(proposers[1]);
});

test("the drains are chosen before they are learned, win whenever chosen, and sometimes win otherwise", async () => {
  const runs = await read(({ storms }) =>
    storms.runs.map((run) => ({
      ...run.parameters,
      seed: run.seed,
      holds: "measures" in run && run.measures.share,
    })),
  );
  const [wins, chosen, learned] = ["win", "chosen", "learned"].map((kind) =>
    runs
      .filter(({ drains, holds }) => drains.startsWith(kind) && holds === 100)
      .map(({ cloudburst, seed }) => `${cloudburst} ${seed}`),
  );
  expect(wins).toEqual(expect.arrayContaining(chosen!));
  expect(chosen).toEqual(expect.arrayContaining(learned!));
  expect(wins!.length).toBeGreaterThan(chosen!.length);
  expect(chosen!.length).toBeGreaterThan(learned!.length);
});

test("a proposer that ignores the reports gets a second value chosen", async () => {
  const chosen = await read(({ yourRun }, { chosenIn }) => chosenIn(yourRun.trace).map(({ value }) => value));
  expect(chosen).toEqual(["drains", "pumps"]);
});

test("the roles from the exercises decide on the drains after the cloudburst", async () => {
  const decided = await read(({ ownRolesRun }) =>
    ownRolesRun.decisions.map(({ decision }) => decision.value),
  );
  expect(new Set(decided)).toEqual(new Set(["drains"]));
});

test("an acceptor that keeps its highest vote is safe without line I", async () => {
  const solution = /```ts\n(.*)\n```/.exec(textOf("without-line-i"))![1]!;
  const replace = " I: this.promised = ballot;\n J: this.accepted = { ballot, value };";
  await expectEdits("02-single-decree", {
    suggestedIn: "without-line-i",
    shownBy: "listing-check",
    edits: [
      {
        cell: "listing",
        replace,
        by: solution,
        describedAs: solution,
        shows: /No violation found in Paxos\./,
      },
    ],
  });
});

test("the check and the chart each need only the listing", () => {
  const { cells } = written.find(({ slug }) => slug === "02-single-decree")!.notebook;
  const code = cells.filter((cell) => cell.cell_type === "code");
  for (const cell of code.filter(({ id }) => id === "listing-check" || id === "listing-compared"))
    expect(findDependencies(code, cell).map(({ id }) => id)).toEqual(["listing"]);
});

/** The wait and the messages at each size, from the text of a chart. */
const costsIn = (chart: string) =>
  [...chart.matchAll(/(\d+) nodes: median wait \(ms\) ([\d.]+); messages for a command (\d+)/g)].map(
    ([, nodes, wait, messages]) => ({ nodes: Number(nodes), wait: Number(wait), messages: Number(messages) }),
  );

test("more nodes take more messages, but hardly any more time", async () => {
  const [chart] = await rerun(["listing-compared"], [{}]);
  const costs = costsIn(chart!.shown);
  expect(costs.map(({ messages }) => messages)).toEqual([3, 5, 9, 15].map((nodes) => 4 * (nodes - 1) + 2));
  for (const { wait } of costs) expect(wait / costs[0]!.wait).toBeCloseTo(1, 1);
});

test("with two clients, no run answers both, and none is unsafe", async () => {
  await expectEdits("02-single-decree", {
    suggestedIn: "measure-it",
    shownBy: "listing-compared",
    edits: [
      {
        cell: "listing-compared",
        replace: "{ nodes:",
        by: "{ clients: 2, nodes:",
        describedAs: "add `clients: 2`",
        shows: /(?:Paxos, \d+ nodes: .*no answer in 50 of 50 runs\.\n){4}/,
      },
    ],
  });
});

test("the chart follows the listing: a proposer that waits for every acceptor is slower in a larger cluster", async () => {
  const settings = editedTo("Math.floor(this.n / 2) + 1", ["this.n", "Math.floor(this.n / 2) + 1"]);
  const charts = await rerun(["listing", "listing-compared"], settings);
  const [all, majority] = charts.map(({ shown }) => costsIn(shown).map(({ wait }) => wait));
  expect(all!.at(-1)! - all![0]!).toBeGreaterThan(2 * (majority!.at(-1)! - majority![0]!));
  expect(all!.at(-1)).toBeGreaterThan(1.1 * majority!.at(-1)!);
});

test("wherever the cloudburst comes, the title says whether the drains had been chosen or learned", async () => {
  const runs = await rerun(["rain-run"], knobAt("cloudburst after", [5, 29, 31, 39, 41, 55]));
  expect(runs.map(({ shown }) => /A cloudburst (\w+)/.exec(shown)?.[1])).toEqual([
    "before",
    "before",
    "between",
    "between",
    "after",
    "after",
  ]);
});

test("on a fast network and a slow one too, the drains are chosen before they are learned, and win if they are chosen", async () => {
  const settings = editedTo("min: milliseconds(5), max: milliseconds(15)", [
    "min: milliseconds(1), max: milliseconds(8)",
    "min: milliseconds(5), max: milliseconds(40)",
  ]);
  const charts = await rerun(
    ["cloudburst-setup", "cloudburst-experiment"],
    settings,
    ({ storms }, { meanOf }) =>
      storms.parameters.cloudburst.map((cloudburst) =>
        storms.parameters.drains.map((drains) => meanOf(storms, { drains, cloudburst }, "share")),
      ),
  );
  for (const shares of charts.flatMap(({ result }) => result))
    expect(shares).toEqual(shares.toSorted((a, b) => b - a));
});
