import { expect, test } from "vitest";
import { safe, safeAnd } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { checkEdits, outputsAfterEdits } from "./support/suggested-edits.ts";

const { read, textOf, correctChoice } = await runLesson("11b-ledgers-and-chains", {
  "stream-turn": safe,
  "clock-turn": safeAnd("Bandra", "commits a transfer"),
});

test("Colaba stops at its deadline, and its neighbours take over two seconds after they lose their leases", async () => {
  const marks = await read(({ cutOff }) =>
    cutOff.marks.map(({ row, kind, at }) => `${at / 1000} ${row}: ${kind}`),
  );
  expect([...new Set(marks)].toSorted()).toEqual([
    "1300 Colaba (arbitrator): lease lost",
    "1300 Dadar: lease lost",
    "1300 Worli: lease lost",
    "2800 Colaba (arbitrator): stops",
    "3300 Dadar: takes over",
    "3300 Worli: takes over",
  ]);
  expect(textOf("ring-crash-after")).toMention("Dadar", "Worli");
});

test("with all arbitrators up, one end of a failed link stops before the other takes over", async () => {
  const outcomes = await read(({ runRing, at, seconds }) =>
    runRing([at(seconds(1), { kind: "cut", label: "link", from: [5], to: [6] })], seconds(4))
      .marks.filter(({ row, kind }) => ["Worli", "Sion"].includes(row) && kind !== "lease lost")
      .map(({ row, kind }) => `${row} ${kind}`),
  );
  expect(outcomes).toEqual(["Worli stops", "Sion takes over"]);
});

test("a link that fails in one direction makes both ends lose the lease, within half a second", async () => {
  const losses = await read(({ runRing, at, seconds }) =>
    runRing([at(seconds(1), { kind: "cut", label: "link", from: [5], to: [6] })], seconds(2)).marks.filter(
      ({ kind }) => kind === "lease lost",
    ),
  );
  expect(losses.map(({ row }) => row)).toEqual(["Sion", "Worli"]);
  expect(losses[1]!.at - losses[0]!.at).toBeLessThan(500_000);
});

test("a node that pauses past its deadline is still running when its neighbours take over", async () => {
  const marks = await read(({ runRing, at, seconds }) =>
    runRing([at(seconds(1), { kind: "pause", node: 5 })], seconds(4))
      .marks.filter(({ kind }) => kind !== "lease lost")
      .map(({ row, kind }) => `${row} ${kind}`),
  );
  expect(marks.toSorted()).toEqual(["Colaba (arbitrator) takes over", "Sion takes over"]);
});

test("losing two of three arbitrators stops all five healthy nodes", async () => {
  const stops = await read(({ runRing, at, seconds }) =>
    runRing(
      [0, 4].map((node) => at(seconds(1), { kind: "crash", node })),
      seconds(6),
    ).marks.filter(({ kind }) => kind === "stops"),
  );
  expect(stops).toHaveLength(5);
});

test("an extent is sealed empty, and the writer's retry is acknowledged in the next one", async () => {
  const decisions = await read(({ bandra }) => bandra.run.decisions.map(({ decision }) => decision));
  expect(decisions.find(({ kind }) => kind === "sealed")).toMatchObject({ extent: 0, length: 0 });
  expect(decisions.find(({ kind }) => kind === "acknowledged")).toMatchObject({
    extent: 1,
    text: "payment 1",
  });
});

test("writers do not notice the loss of the stream managers until an extent node fails", async () => {
  const { acknowledged, outage, kurlaCrash, back } = await read(({ storage }) => storage);
  const between = (from: number, to: number) => acknowledged.filter((time) => from < time && time < to);
  expect(between(outage, kurlaCrash).length).toBeGreaterThan(25);
  expect(between(kurlaCrash + 5_000, back)).toEqual([]);
});

test("a site that missed a write serves the old balance, unless the writer invalidates its coordinator", async () => {
  const [majority, invalidation] = await read(({ readsAfterWrite }) => readsAfterWrite);
  expect(majority).toMatchObject({ "400 acknowledged at (ms)": 20, "Andheri then reads": 500 });
  expect(invalidation).toMatchObject({ "400 acknowledged at (ms)": 60, "Andheri then reads": 400 });
  expect(textOf("megastore-protocol")).toMentionInOrder(400, majority!["Andheri then reads"]);
});

test("Megastore reads locally until a missed write invalidates the coordinator", async () => {
  const answers = await read(({ answersIn, account }) => answersIn(account));
  expect(answers).toMatchObject([
    { site: "Andheri", answer: "conflict" },
    { site: "Kurla", answer: "wrote 400" },
    { site: "Andheri", answer: "read 400" },
    { site: "Kurla", answer: "wrote 300" },
    { site: "Andheri", answer: "read 300" },
  ]);
  expect([answers[2]!["time (ms)"], answers[4]!["time (ms)"]]).toEqual([65, 185]);
  const chosenAt = await read(
    ({ answersIn, runAccount }) =>
      answersIn(runAccount(({ accepted }) => accepted.length >= 2))[3]!["time (ms)"],
  );
  expect(textOf("megastore-after")).toMentionInOrder(chosenAt, answers[3]!["time (ms)"], 165, 400, 300);
});

test("Andheri applies the second write only after its second read has begun", async () => {
  const applied = await read(({ account }) =>
    account.trace.events.flatMap((event) =>
      event.kind === "deliver" && event.node === 2 && event.message.kind === "apply" ? [event.at] : [],
    ),
  );
  expect(applied).toEqual([50_000, 170_000]);
});

test("a Megastore write is acknowledged on a confirmed invalidation, without the third replica", async () => {
  const fromAndheri = await read(({ account }) =>
    account.trace.events.flatMap((event) =>
      event.kind === "send" && event.node === 2 && event.at > 100_000 && event.at <= 160_000
        ? [event.message.kind]
        : [],
    ),
  );
  expect(fromAndheri).toEqual(["invalidated"]);
  expect(correctChoice("megastore-question")).toBe("when Andheri has confirmed the invalidation");
});

test("without invalidation, a local read misses an acknowledged write", async () => {
  const [suggested] = checkEdits("11b-ledgers-and-chains", {
    suggestedIn: "megastore-after",
    edits: [{ cell: "megastore-code", replace: "&& isCovered", by: "" }],
  });
  const answers = await read(
    ({ answersIn, runAccount, mayAcknowledge, isMajorityOf }, _, { replace, by }) => {
      const source = mayAcknowledge.toString().replace(replace, by);
      // oxlint-disable-next-line no-new-func, typescript/no-implied-eval -- compiles the edit that the text suggests
      const rule = new Function("isMajorityOf", `return ${source}`)(isMajorityOf) as typeof mayAcknowledge;
      return answersIn(runAccount(rule));
    },
    suggested,
  );
  expect(answers.slice(-2)).toMatchObject([{ answer: "wrote 300" }, { answer: "read 400" }]);
});

test("the leaders' own clocks would misorder the two payments of the game", async () => {
  const [first, second] = await read(({ trueTimeAt, milliseconds }) => [
    trueTimeAt(0, 0),
    trueTimeAt(3, milliseconds(15)),
  ]);
  const readings = [first, second].map(({ earliest, latest }) => (earliest + latest) / 2);
  expect(readings).toEqual([100, 97]);
  expect(textOf("clock")).toMentionInOrder(readings[0], readings[1], first.earliest, first.latest);
});

test("commit wait takes twice the assumed error, and suffices once that assumption is true", async () => {
  const points = await read(({ uncertainty }, { meanOf }) =>
    [0, 4, 10, 20].map((epsilon) => ({
      epsilon,
      misordered: meanOf(uncertainty, { epsilon }, "misordered"),
      wait: meanOf(uncertainty, { epsilon }, "wait"),
    })),
  );
  const [trusting, optimistic, ...safe] = points.map(({ misordered }) => misordered);
  expect(trusting).toBeGreaterThan(40);
  expect(trusting).toBeLessThan(60);
  expect(optimistic).toBeGreaterThan(0);
  expect(optimistic).toBeLessThan(trusting!);
  expect(safe).toEqual([0, 0]);
  for (const { epsilon, wait } of points) expect(wait).toBeCloseTo(2 * epsilon, 1);
});

test("commit wait orders the timestamps, unless a clock is further off than assumed", async () => {
  const [first, second] = await read(({ withoutWait }) =>
    withoutWait.transfers.map(({ timestamp }) => timestamp),
  );
  expect(second).toBeLessThan(first!);
  expect(await read(({ withWait }) => withWait.run.violation)).toBeNull();
  const [earlier, later] = await read(({ farAhead }) => farAhead.transfers.map(({ timestamp }) => timestamp));
  expect(later).toBeLessThan(earlier!);
  expect(correctChoice("clock-question")).toBe(
    "A snapshot includes a later transfer but not an earlier one.",
  );
});

test("the game's second transfer gets the timestamp that its closing message states", async () => {
  const timestamps = await read(({ oneCommit }) =>
    oneCommit.decisions.map(({ decision }) => decision.timestamp),
  );
  expect(timestamps).toEqual([110, 116]);
});

test("during a partition, the longest chain takes a payment back, and a voting chain waits", async () => {
  const [longest, voting] = await read(({ doubleSpend, chains }) =>
    Object.values(chains).map((rule) => doubleSpend({ rule }).shops),
  );
  expect(textOf("chain-finality-after")).toMention(longest!.find(({ lost }) => lost !== null)?.shop);
  const inBandra = longest!.find(({ shop }) => shop === "Bandra")!;
  expect(inBandra.paid, "during the partition").toBeLessThan(6_000_000);
  expect(inBandra.lost, "when the partition has healed").toBeGreaterThanOrEqual(6_000_000);
  const paid = voting!.filter(({ paid }) => paid !== null);
  expect(paid).toMatchObject([{ lost: null }]);
  expect(paid[0]!.paid, "when the partition has healed").toBeGreaterThanOrEqual(6_000_000);
  expect(correctChoice("chain-partition-question")).toBe(
    "Its payment gets six confirmations, and vanishes when the partition heals.",
  );
});

test("Megastore is linearizable, unless an old report counts", async () => {
  expect(await read(({ accountChecked }) => accountChecked.verdict)).toBe("passed");
  const [output] = await outputsAfterEdits("11b-ledgers-and-chains", {
    suggestedIn: "megastore-check-intro",
    shownBy: "megastore-check",
    edits: [{ cell: "megastore-code", replace: "|| m.id !== site.reads", by: "" }],
  });
  expect(output).toContain("Violated: linearizability");
});
