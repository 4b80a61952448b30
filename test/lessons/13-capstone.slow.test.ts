import { hasty } from "paxoslab/lessons";
import { cases } from "../../src/course/trial/system-design/cases.ts";
import { expect, test } from "vitest";
import { loadExercise } from "../../src/judge/core/catalogue.ts";
import { replicatedStore, answerDeadline } from "../../src/tools/projects/index.ts";
import { rolesBy } from "../../src/course/systems/notes-on-trial/paxos.ts";
import { siteLatency } from "../../src/course/trial/system-design/cases.ts";
import { judgedText } from "../judge/core/from-text.ts";
import { storeBugs } from "../tools/projects/planted/replicated-store.ts";
import { referenceText } from "../tools/projects/solutions/index.ts";
import { safeAnd } from "./support/goals.ts";
import { roundTo } from "./support/mention.ts";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("13-capstone", {
  "gap-turn": safeAnd("Kurla", "tells client 2"),
});

test("the text gives the judge's deadline", () => {
  expect(textOf("judge")).toMention(answerDeadline / 1_000_000);
});

test("fifty runs pass the correct log, and a few of them expose acceptors that never write", async () => {
  const [correct, diskless] = await read(({ baseline, disklessRuns }) => [
    baseline.wrong.length,
    disklessRuns.wrong.length,
  ]);
  expect(correct).toBe(0);
  expect(textOf("subtler")).toMentionInOrder(diskless, 50 - diskless);
});

test("the naive store passes the first stage, and then a read misses an acknowledged write", async () => {
  const { name, outcome } = await read(({ naiveVerdict: { mistake } }) => ({
    name: mistake!.name,
    outcome: mistake!.outcome.kind === "failed" ? mistake!.outcome.finding.sentence : mistake!.outcome.kind,
  }));
  expect(name).toBe(replicatedStore.stages[1]!.name);
  expect(outcome).toMatch(/^Client (\d)'s append .* was acknowledged .* client \1's later get returned null/);
  expect(textOf("naive-after")).toMentionInOrder(replicatedStore.stages[0]!.name, name);
});

test("voting before writing goes wrong in only a few of 3,000 random runs", async () => {
  const problems = await read(({ buggyRuns }) => buggyRuns.wrong.map(({ problem }) => problem));
  expect(problems).toEqual([expect.stringContaining("elsewhere"), expect.stringContaining("by the log")]);
  const firstSeed = await read(({ buggyRuns }) => buggyRuns.wrong[0]!.seed);
  const runsFor95Percent = Math.log(0.05) / Math.log(1 - problems.length / 3_000);
  expect(firstSeed).toBeGreaterThan(50);
  expect(textOf("hasty-after")).toMentionInOrder(problems.length, firstSeed, roundTo(runsFor95Percent, 100));
});

test("a forgotten vote does harm only if the new leader also misses the other voter", () => {
  const [bandra, kurla, andheri] = [0, 1, 2];
  const { initial, onAccept, onPrepare } = hasty(rolesBy({}).acceptor);
  const { state: voted, effects } = onAccept(
    initial,
    bandra,
    { kind: "accept", ballot: { round: 1, node: bandra }, value: "drains" },
    [bandra],
  );
  expect(effects.map(({ kind }) => kind)).toEqual(["send", "persist"]);
  const isReported = (hasWritten: boolean, quorum: readonly number[]): boolean =>
    quorum.some((node) => {
      const disk = [voted, initial, hasWritten ? voted : initial][node]!;
      return onPrepare(disk, kurla, { kind: "prepare", ballot: { round: 2, node: kurla } }).effects.some(
        (effect) =>
          effect.kind === "send" && effect.message.kind === "promise" && effect.message.accepted !== null,
      );
    });
  expect([
    isReported(true, [andheri, kurla]),
    isReported(false, [andheri, kurla]),
    isReported(false, [andheri, bandra]),
    isReported(false, [bandra, kurla]),
  ]).toEqual([true, false, true, true]);
  expect(correctChoice("ask-exposing-run")).toBe(
    "Andheri crashed before its write, and the promises come from Andheri and Kurla.",
  );
});

test("the recorded cluster loses no acknowledged payment", async () => {
  const { nodes, verdict } = await read(({ recordedCluster }) => recordedCluster);
  expect(verdict).toMatch(/^Linearizable/);
  expect(correctChoice("ask-real")).toBe("the acknowledged ones, and perhaps some others");
  expect(textOf("real")).toMention(nodes);
});

test("the recorded cluster answers nobody while all its processes are dead", async () => {
  const { faults, answeredAt, nodes } = await read(({ recordedCluster }) => recordedCluster);
  const outages = faults.filter((fault) => fault.nodes.length === nodes);
  expect(outages).not.toEqual([]);
  // Replies that were already on their way arrive within a tenth of a second.
  for (const { from, to } of outages)
    expect(answeredAt.filter((at) => at > from + 100 && at < to)).toEqual([]);
});

test("replies stop about 1.5 seconds before a power failure, if the disks of a majority have stalled", async () => {
  const { faults, answeredAt, nodes } = await read(({ recordedCluster }) => recordedCluster);
  const stalls = faults.filter((fault) => fault.kind === "stall" && fault.nodes.length > nodes / 2);
  expect(stalls.length).toBeGreaterThan(faults.filter((fault) => fault.nodes.length === nodes).length / 2);
  for (const { from, to } of stalls) {
    expect(answeredAt.filter((at) => at > from + 100 && at < to)).toEqual([]);
    expect((to - from) / 1000).toBeCloseTo(1.5, 1);
  }
});

test("reading from any copy returns an old rota", async () => {
  expect(await read(({ rota }) => rota.old)).toBeGreaterThan(0);
});

test("each design task states the goals that it is judged by", () => {
  const [seats, rota, shop] = [
    cases["seat reservation"],
    cases["on-call rota"],
    cases["shop on two continents"],
  ];
  expect(textOf("seats")).toMention(seats.goals.machines, seats.goals.write / 1000);
  expect(textOf("rota")).toMention(rota.reads, rota.goals.read / 1000);
  expect(textOf("shop")).toMention(shop.goals.machines, shop.goals.write / 1000);
});

test("when the site with the majority burns, the shop loses orders and stops", async () => {
  const { lost, lastAnswer } = await read(({ shop }) => ({
    lost: shop.lost,
    lastAnswer: Math.max(...shop.answers.map(({ at }) => at)),
  }));
  expect(lastAnswer).toBeLessThanOrEqual(9_500_000);
  expect(correctChoice("ask-two-sites")).toBe(
    "They stop, because the three lost machines still count as members.",
  );
  expect(textOf("shop-after")).toMention(lost);
});

test("the text gives the round-trip times between the sites", () => {
  const roundTrip = (...sites: Parameters<typeof siteLatency>) => (2 * siteLatency(...sites)) / 1000;
  expect(textOf("design")).toMentionInOrder(roundTrip("Kurla", "Kurla"), roundTrip("Kurla", "Bandra"));
  expect(textOf("shop")).toMentionInOrder(
    roundTrip("Mumbai", "Singapore"),
    roundTrip("Mumbai", "Frankfurt"),
    roundTrip("Singapore", "Frankfurt"),
  );
});

async function failedStage(text: string): Promise<string | undefined> {
  const { cases: stages } = await judgedText(await loadExercise("replicated-store"), text);
  return stages.find(({ outcome }) => outcome.kind === "failed")?.name;
}

test("the judge's adversary catches a store that replies before it writes", async () => {
  const { text } = storeBugs.find(({ name }) => name === "sends, then persists")!;
  expect(await failedStage(text)).toBe("withstands the adversary");
});

test("a store without a disk gets as far as the power failure", async () => {
  const text = referenceText("replicated-store").replace(
    "effects: node.effects }",
    'effects: node.effects.filter(({ kind }) => kind !== "persist") }',
  );
  expect(await failedStage(text)).toBe("survives a power failure");
});

test("a read in Kurla takes as long by quorum as by lease, and longer through the log", async () => {
  const [quorum, lease, log] = await read(({ testDesign }) =>
    (["by quorum", "by lease", "through the log"] as const).map((reads) =>
      Math.round(
        testDesign("on-call rota", { protocol: "Multi-Paxos", places: ["Bandra", "Kurla", "Dadar"], reads })
          .read["Kurla"]! / 1000,
      ),
    ),
  );
  expect(quorum).toBe(lease);
  expect(textOf("rota-after")).toMentionInOrder(quorum, log);
});
