import { pbftSheet } from "../../src/course/games/index.ts";
import { liarsTable } from "../support/fixtures/scenarios/quorums.ts";
import { twoBlocks } from "../support/fixtures/scenarios/byzantine/lying-paxos.ts";
import type * as Core from "paxoslab/core";
import type * as Sim from "paxoslab/sim";
import { expect, test } from "vitest";
import { hiddenCertificate } from "../../src/course/games/liar/rounds.ts";
import { byzantineGroup } from "../../src/protocols/byzantine/index.ts";
import { nodes } from "../../src/protocols/core/index.ts";
import { fastPaxosQuorums } from "../../src/protocols/fast-paxos/index.ts";
import { describeSheet } from "../../src/figures/sheet/index.ts";
import { tapped } from "../course/games/play.ts";
import { runLesson } from "./support/run-lesson.ts";
import { editedTo } from "./support/settings.ts";
import { checkEdits, expectEdits } from "./support/suggested-edits.ts";

const { read, rerun, textOf, correctChoice } = await runLesson("09-byzantine", {
  "denies-run": ({ isSafe }) => !isSafe,
});

test("without faults, the client has its answer after five message delays", async () => {
  const arrivals = await read(({ quietRun }) =>
    quietRun.trace.events.flatMap((event) =>
      event.kind === "deliver" && event.from !== event.node
        ? `${event.message.kind} at ${event.at / 1000}`
        : [],
    ),
  );
  expect([...new Set(arrivals)]).toEqual([
    "request at 10",
    "pre-prepare at 20",
    "prepare at 30",
    "commit at 40",
    "reply at 50",
  ]);
});

test("one liar defeats the majorities of five nodes, and it takes four nodes to tolerate it", () => {
  expect(twoBlocks({ validators: 5, liars: 1 })).not.toBeNull();
  expect(correctChoice("ask-five-nodes")).toBe("No, because two quorums may have only the liar in common.");
  const fewest = liarsTable().find((row) => row["tolerated liars, by trying all groups"] === 1)!.nodes;
  expect(textOf("counting")).toMention(fewest);
});

test("of the four clusters, only the last executes exactly one request, and its drains have only Kurla's vote", () => {
  const sheets = [pbftSheet("small quorums"), pbftSheet("large quorums")].flatMap(({ text }) =>
    text.split("A quorum is").slice(1),
  );
  expect(sheets.map((sheet) => sheet.split("Executed by").length - 1)).toEqual([2, 2, 0, 1]);
  expect(sheets[3]).toMatch(
    /Kurla: prepare; Andheri and Dadar: closed.*\n.*for pumps.*Executed by Andheri and Dadar/,
  );
});

test("Kurla and Andheri have done the same in both runs, although Dadar has executed different requests", () => {
  const [first, second] = pbftSheet("two runs").text.split("Dadar has executed the").slice(1);
  const others = (run: string) => run.match(/Kurla: [^;]*; Andheri: [^;]*/g);
  expect(others(first!)).toEqual(["Kurla: prepare; Andheri: closed", "Kurla: closed; Andheri: prepare"]);
  expect(others(second!)).toEqual(others(first!));
  expect([first, second].map((run) => /for (\w+)\..*Executed by Dadar\./.exec(run!)![1])).toEqual([
    "pumps",
    "drains",
  ]);
});

test("Dadar executes the drains, and two other replicas carry the certificate into view 1", () => {
  const [, , first, second] = pbftSheet("view change").text.split("\n");
  expect(first).toContain("Executed by Dadar.");
  expect(second).toMatch(/for drains\. Bandra and Andheri: view-change with a certificate.*Dadar: empty/);
});

test("the new primary selects by the highest view, and fills a gap with a no-op", async () => {
  const batches = await read(({ pbftRules }) => {
    const report = (view: number, request: string) => ({
      prepared: [{ prePrepare: { view, sequence: 2, batch: [request] } }],
    });
    const none = { prepared: [] };
    const reports = [report(0, "drains"), report(0, "drains"), report(1, "pumps"), none, none];
    return pbftRules.chosenBatches(reports as never).map(({ batch }) => batch);
  });
  expect(batches).toEqual([[], ["pumps"]]);
});

test("a backup cannot judge a new view by its own certificate, since a correct primary need not hear of it", () => {
  const trick = tapped(hiddenCertificate().rounds[1]!.start, "A0 B1 D1 B1 D1 D1 B1");
  expect(describeSheet(trick.sheet()).join(" ")).toMatch(
    /Andheri: prepare, commit\. .*for pumps.*Executed by Bandra and Dadar\.$/,
  );
  expect(correctChoice("ask-new-view")).toBe(
    "You cannot, unless it shows you the reports that it has collected.",
  );
});

const rowsWith = async (fault: string) =>
  (await read(({ result }) => result.rows)).filter((row) => row.fault === fault);

test("without faults, the text gives each protocol's wait in message delays, and HotStuff takes the most", async () => {
  const rows = await rowsWith("none");
  const [multi, fast, pbft, hotStuff] = rows.map(({ wait, delay }) => Math.round(wait! / delay));
  expect(textOf("compared")).toMentionInOrder(rows[0]!.clients, rows[0]!.nodes, rows[0]!.delay);
  expect(textOf("compared-after")).toMentionInOrder("Fast Paxos", fast, "Multi-Paxos", multi, "PBFT", pbft);
  expect(hotStuff).toBeGreaterThan(pbft!);
});

test("a crash of the leader costs at least a timeout, except in Fast Paxos", async () => {
  const [before, after] = [await rowsWith("none"), await rowsWith("leader crashes")];
  const costs = after.map(({ wait }, index) => wait! - before[index]!.wait!);
  expect(after.map(({ timeout }, index) => costs[index]! >= timeout)).toEqual([true, false, true, true]);
  expect(costs[1]).toBeLessThan(after[1]!.delay / 2);
  expect(after).toMatchObject(after.map(() => ({ unsafe: 0, unanswered: 0 })));
});

test("a lying leader breaks Multi-Paxos and Fast Paxos, and only slows PBFT and HotStuff down", async () => {
  const [before, after] = [await rowsWith("none"), await rowsWith("leader lies")];
  expect(after.filter(({ unsafe }) => unsafe > 0).map(({ protocol }) => protocol)).toEqual([
    "Multi-Paxos",
    "Fast Paxos",
  ]);
  for (const index of [2, 3]) {
    expect(after[index]!.wait).toBeGreaterThan(before[index]!.wait!);
    expect(after[index]!.unanswered).toBe(0);
  }
  expect(correctChoice("ask-fast-liar")).toBe("only PBFT");
});

test("with five nodes, a fast round and PBFT both need four votes", () => {
  const { quorum } = byzantineGroup(5);
  expect(fastPaxosQuorums(nodes(5)).sizes!.fast).toBe(quorum);
  expect(textOf("ask-fast-liar")).toMentionInOrder(5, quorum);
});

test("the suggested call draws a collision, after which the leader gets a second value chosen", async () => {
  const call = 'show(result.open("Fast Paxos"))';
  const shows =
    /lies.*^round 1 .*voted for pumps\. Verdict: chosen drains.*^round 2 .*two values.*Verdict: chosen pumps/ms;
  await expectEdits("09-byzantine", {
    suggestedIn: "compared-after",
    shownBy: "compare-chart",
    edits: [{ cell: "compare-chart", replace: "show(result)", by: call, shows }],
  });
});

test("a correct new primary of the listing proposes the request that has a certificate", async () => {
  const decided = await read(async ({ Replica }, { load }) => {
    const [{ protocolOf }, { simulate }] = [
      await load<typeof Core>("paxoslab/core"),
      await load<typeof Sim>("paxoslab/sim"),
    ];
    const asks = <const Request>(at: number, node: number, request: Request) => ({
      at,
      action: { kind: "request" as const, node, request },
    });
    const commit = { kind: "commit", view: 0, value: "drains" } as const;
    const everybody = [0, 1, 2, 3];
    const { decisions } = simulate({
      protocol: protocolOf(Replica, 4),
      nodes: 4,
      seed: 1,
      network: { latency: { kind: "constant", latency: 10 }, loss: 0, duplication: 0, ordering: "any" },
      schedule: [
        asks(0, 0, { kind: "request", value: "drains" }),
        ...everybody.map((node) => asks(100, node, { kind: "timeout" })),
        asks(200, 1, { kind: "request", value: "pumps" }),
      ],
      messageFaults: everybody.flatMap((from) =>
        everybody.flatMap((to) => (from === to ? [] : { from, to, message: commit })),
      ),
    });
    return decisions.map(({ decision }) => decision);
  });
  expect(decided).toEqual([0, 1, 2, 3].map(() => ({ view: 1, value: "drains" })));
});

test("the listed rules pass the check, and each suggested edit fails it as described", async () => {
  expect(await read(({ pbftCheck }) => pbftCheck.verdict)).toBe("passed");
  const inTwoViews = /Violated: log agreement.*two views/s;
  await expectEdits("09-byzantine", {
    suggestedIn: "pbft-edits",
    shownBy: "pbft-attacks",
    edits: [
      { cell: "pbft-rules", replace: "sameData(sent, due) && ", by: "", shows: inTwoViews },
      {
        cell: "pbft-rules",
        replace: "b.view - a.view",
        by: "a.view - b.view",
        shows: /Violated: log agreement.*three views/s,
      },
    ],
  });
});

test("after the suggested edit, messages grow quadratically in PBFT and linearly in the others", async () => {
  const replace = 'fault: ["none", "leader crashes", "leader lies"]';
  const by = 'nodes: [4, 7, 10, 13], plot: "messages"';
  checkEdits("09-byzantine", {
    suggestedIn: "compared-after",
    edits: [{ cell: "compare-chart", replace, by }],
  });
  const [chart] = await rerun(["compare-chart"], editedTo(replace, [by]), ({ result }) => result.rows);
  const rowsAt = (size: number) => chart!.result.filter((row) => row.nodes === size);
  const [small, large] = [rowsAt(7), rowsAt(13)];
  const exponents = large.map(({ protocol, messages }, index) => [
    protocol,
    Math.round(Math.log(messages! / small[index]!.messages!) / Math.log(13 / 7)),
  ]);
  expect(Object.fromEntries(exponents)).toEqual({ "Multi-Paxos": 1, "Fast Paxos": 1, PBFT: 2, HotStuff: 1 });
  expect(chart!.shown).toContain("PBFT, 13 nodes: messages");
});
