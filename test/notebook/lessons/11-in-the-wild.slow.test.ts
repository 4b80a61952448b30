import { expect, test } from "vitest";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("11-in-the-wild");

test("a paused lock holder overwrites the next holder's payment", async () => {
  const { inLedger, left } = await read(({ inLedger, left }) => ({ inLedger, left }));
  expect(correctChoice("chubby-question")).toBe(`${inLedger}`);
  expect(textOf("chubby-question")).toMention(inLedger, inLedger - left);
});

test("fencing tokens protect against any pause, and a lock-delay only against short ones", async () => {
  const rows = await read(({ lostBySleep }) => lostBySleep.map((row) => Object.values(row).slice(1)));
  const lost = (protection: number) => rows.map((row) => row[protection]);
  const [unprotected, withDelay, withTokens] = [lost(0), lost(1), lost(2)];
  expect(textOf("chubby-protections-after")).toMentionInOrder(unprotected[1], unprotected[2]);
  expect(withDelay).toEqual([0, 0, unprotected[2]]);
  expect(withTokens).toEqual([0, 0, 0]);
});

test("watching the leader wakes every candidate, although one would be enough", async () => {
  const [herd, chain] = await read(({ clientElection }) =>
    (["leader", "previous"] as const).map(
      (watches) => clientElection.run({ candidates: 20, watches }).summary.woken,
    ),
  );
  expect(chain).toBe(1);
  expect(correctChoice("zookeeper-question")).toBe("one: the next leader");
  expect(textOf("zookeeper-question")).toMention(herd);
});

test("a one-time watch skips versions but sees the last", async () => {
  const { latest, clients } = await read(({ watched }) => watched);
  expect(clients[0]!.read).not.toContain(1);
  expect(clients[0]!.read.at(-1)).toBe(latest);
  expect(correctChoice("zookeeper-watch-question")).toBe("perhaps not, but it sees the last one");
});

test("a conditional write keeps both controllers' changes", async () => {
  expect(await read(({ withCondition }) => withCondition!.stored)).toMatchObject({ pumps: 5, version: "v2" });
  expect(correctChoice("etcd-stale-question")).toBe("five, with v2");
});

test("after a timeout, only repeating the conditional write is correct in both cases", async () => {
  expect(await read(({ timedOut }) => timedOut)).toMatchObject([
    { "do nothing": 500, "the same write again": 400 },
    { "read and pay again": 300, "the same write again": 400 },
  ]);
  expect(correctChoice("ask-timed-out")).toBe("retry the same write, with the same condition");
});

test("without a quorum in etcd, running pods go on and no new one starts", async () => {
  const spans = await read(({ pumps }) => pumps.spans);
  const outage = spans.find(({ kind }) => kind === "no quorum")!;
  const runs = spans.filter(({ kind }) => kind === "runs");
  const throughout = runs.filter(({ from, until }) => from < outage.from && until > outage.until);
  expect(throughout.map(({ row }) => row)).toEqual(["pump 1", "pump 2"]);
  expect(runs.filter(({ from }) => outage.from < from && from < outage.until)).toEqual([]);
  expect(correctChoice("etcd-quorum-question")).toBe(
    "only people who manage the cluster: nothing new starts, and what runs goes on",
  );
});

test("a stale read is quick but still lists the crashed machine", async () => {
  const [stale, consistent] = await read(({ instance }) => instance.reads);
  expect(stale!.machines).toContain("Kurla");
  expect(correctChoice("consul-question")).toBe("yes: server 2 has an old catalogue");
  expect(consistent!.machines).not.toContain("Kurla");
  expect(consistent!.took).toBeGreaterThan(10 * stale!.took);
});

test("during a control plane outage, only the proxy that restarts fails", async () => {
  const failing = await read(({ calls }) =>
    calls.filter(({ failed }) => failed > 0).map(({ proxy }) => proxy),
  );
  expect(failing).toEqual(["Kurla"]);
  expect(correctChoice("mesh-question")).toBe("those at proxies that start now");
  expect(textOf("mesh-outage-after")).toMention(failing[0]);
});

test("a proxy that restarts after a rejected configuration has none", async () => {
  const calls = await read(
    ({ controlPlaneOutage }) => controlPlaneOutage.run({ crashes: false }).summary.calls,
  );
  expect(calls.filter(({ failed }) => failed > 0)).toMatchObject([{ proxy: "Kurla" }]);
  expect(correctChoice("mesh-broken-question")).toBe("nothing: its calls fail");
});
