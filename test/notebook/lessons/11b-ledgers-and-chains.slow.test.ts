import { expect, test } from "vitest";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("11b-ledgers-and-chains");

test("Colaba's neighbours lose their leases, and Kurla replaces it as a replica", async () => {
  const { marks, periods } = await read(({ oneCrash: { marks, periods } }) => ({ marks, periods }));
  const neighbours = marks.filter(({ kind }) => kind === "lease lost").map(({ row }) => row);
  const successor = periods.find(({ kind, from }) => kind === "replica" && from > 0)?.row;
  expect(neighbours).toHaveLength(2);
  expect(textOf("ring-crash-after")).toMention(neighbours[0], neighbours[1], successor);
});

test("without arbitrators, a broken cable breaks the ring's safety", async () => {
  const violation = await read(
    ({ ringDay, seconds }) =>
      ringDay({
        arbitration: false,
        faults: [{ at: seconds(1), action: { kind: "partition", label: "cable", groups: [[2], [3]] } }],
      }).run.violation,
  );
  expect(violation).not.toBeNull();
});

test("losing two of three arbitrators stops all five working nodes", async () => {
  expect(await read(({ collapse }) => collapse.marks.filter(({ kind }) => kind === "stops"))).toHaveLength(5);
  expect(correctChoice("ring-question")).toBe("All five working nodes stop.");
});

test("writers do not notice the loss of the stream managers until an extent node fails", async () => {
  const { acknowledged, outage, kurlaCrash, back } = await read(({ storage }) => storage);
  const between = (from: number, to: number) => acknowledged.filter((time) => from < time && time < to);
  expect(between(outage, kurlaCrash).length).toBeGreaterThan(25);
  expect(between(kurlaCrash + 5_000, back)).toEqual([]);
  expect(correctChoice("stream-question")).toBe("Nothing, until an extent node fails.");
});

test("commit wait orders the timestamps, unless a clock is further off than assumed", async () => {
  const [first, second] = await read(({ hurried }) => hurried.transfers.map(({ timestamp }) => timestamp));
  expect(second).toBeLessThan(first!);
  expect(await read(({ patient }) => patient.run.violation)).toBeNull();
  const [earlier, later] = await read(({ farAhead }) => farAhead.transfers.map(({ timestamp }) => timestamp));
  expect(later).toBeLessThan(earlier!);
  expect(correctChoice("clock-question")).toBe("An auditor can see a later transfer without an earlier one.");
});

test("a liar with three of ten votes spends a coin twice against a majority, but not against two thirds", async () => {
  const owners = await read(({ doubleSpend }) =>
    [6, 7].map((rule) =>
      doubleSpend({ rule, isKurlaLying: true })
        .shops.filter(({ paid, lost }) => paid !== null && lost === null)
        .map(({ shop }) => shop),
    ),
  );
  expect(owners).toEqual([["Bandra", "Andheri"], ["Bandra"]]);
});

test("during a partition, the longest chain takes a payment back, and a voting chain waits", async () => {
  const [longest, voting] = await read(({ doubleSpend, chains }) =>
    Object.values(chains).map((rule) => doubleSpend({ rule }).shops),
  );
  expect(textOf("chain-finality-after")).toMention(longest!.find(({ lost }) => lost !== null)?.shop);
  const paid = voting!.filter(({ paid }) => paid !== null);
  expect(paid).toMatchObject([{ lost: null }]);
  expect(paid[0]!.paid, "when the partition has healed").toBeGreaterThanOrEqual(6_000_000);
  expect(correctChoice("chain-question")).toBe("Wait. More than a third of the stake cannot be reached.");
});
