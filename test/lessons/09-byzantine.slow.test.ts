import { pbftSheet } from "../../src/course/games/index.ts";
import { liarsTable } from "../support/fixtures/scenarios/quorums.ts";
import { twoBlocks } from "../support/fixtures/scenarios/byzantine/lying-paxos.ts";
import type * as Core from "paxoslab/core";
import type * as Sim from "paxoslab/sim";
import { expect, test } from "vitest";
import { hiddenCertificate } from "../../src/course/games/liar/rounds.ts";
import { describeSheet } from "../../src/figures/sheet/index.ts";
import { tapped } from "../course/games/play.ts";
import { runLesson } from "./support/run-lesson.ts";
import { editedTo } from "./support/settings.ts";
import { expectEdits } from "./support/suggested-edits.ts";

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

test("the text gives each protocol's latency, and HotStuff trades latency for messages", async () => {
  const [fast, paxos, pbft, hotStuff] = await read(({ comparison }, { meanOf }) =>
    (["Fast Paxos", "Paxos", "PBFT", "HotStuff"] as const).map((protocol) => ({
      latency: meanOf(comparison, { protocol, f: 4 }, "latency"),
      messages: meanOf(comparison, { protocol, f: 4 }, "messages"),
    })),
  );
  expect(textOf("compared-after")).toMentionInOrder(fast!.latency, paxos!.latency, pbft!.latency);
  expect(hotStuff!.latency).toBeGreaterThan(pbft!.latency);
  expect(hotStuff!.messages).toBeLessThan(pbft!.messages);
});

test("messages grow quadratically in PBFT and linearly in the others", async () => {
  const exponents = await read(({ comparison }, { meanOf }) =>
    (["PBFT", "HotStuff", "Paxos"] as const).map((protocol) => {
      const growth = (measure: "messages" | "replicas") =>
        Math.log(
          meanOf(comparison, { protocol, f: 4 }, measure) / meanOf(comparison, { protocol, f: 2 }, measure),
        );
      return Math.round(growth("messages") / growth("replicas"));
    }),
  );
  expect(exponents).toEqual([2, 1, 1]);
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

test("the latencies are the same for a group that tolerates more faults", async () => {
  const [chart] = await rerun(
    ["compare-experiment"],
    editedTo("f: [1, 2, 3, 4]", ["f: [1, 4, 8]"]),
    ({ comparison }, { meanOf }) =>
      comparison.parameters.f.map((f) =>
        (["Fast Paxos", "Paxos", "PBFT"] as const).map((protocol) =>
          meanOf(comparison, { protocol, f }, "latency"),
        ),
      ),
  );
  expect(chart!.result).toEqual([1, 4, 8].map(() => [20, 30, 50]));
});
