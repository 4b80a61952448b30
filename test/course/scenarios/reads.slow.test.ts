import { describe, expect, it } from "vitest";
import {
  bmcStaleRead,
  committee,
  leaseModel,
  staleReadMoments,
} from "../../../src/course/scenarios/index.ts";
import { verify } from "../../../src/tools/verify/index.ts";

const [bandra, kurla] = [0, 1];

describe("bmcStaleRead with a leader's clock slower than the drift bound", () => {
  const { summary } = bmcStaleRead.run();
  const stale = summary.answers.filter(({ isStale }) => isStale);

  it("only the old leader serves stale reads, after the new leader is elected", () => {
    const [first, second] = summary.reigns;
    expect([first?.node, second?.node]).toEqual([bandra, kurla]);
    expect(second!.from).toBeLessThan(first!.until);
    expect(stale.length).toBeGreaterThan(0);
    expect(stale.map(({ node }) => committee[node])).toEqual(stale.map(() => "Bandra"));
    for (const { askedAt } of stale) {
      expect(askedAt).toBeGreaterThan(second!.from);
      expect(askedAt).toBeLessThan(staleReadMoments.ebb);
    }
  });

  it("the history is not linearizable", () => {
    expect(summary.verdict).toContain(
      "No order of the calls explains client 10's result: balance of fund → 40",
    );
  });

  it("the old leader's reads block once its lease has expired", () => {
    const later = summary.answers.filter(
      ({ node, askedAt }) =>
        node === bandra && askedAt > stale.at(-1)!.askedAt && askedAt < staleReadMoments.ebb,
    );
    expect(later.length).toBeGreaterThan(0);
    for (const { answeredAt } of later) expect(answeredAt ?? Infinity).toBeGreaterThan(staleReadMoments.ebb);
  });
});

describe.each([
  { name: "a clock within the bound", options: { bandraClock: 0.96 } },
  { name: "a bound that allows for that clock", options: { clockDrift: 0.6 } },
  { name: "reads by quorum", options: { by: "quorum" as const } },
  { name: "reads through the log", options: { by: "log" as const } },
])("bmcStaleRead with $name", ({ options }) => {
  const { summary } = bmcStaleRead.run(options);

  it("no read is stale", () => {
    expect(summary.payments.at(-1)?.left).toBe(20);
    expect(summary.answers.filter(({ isStale }) => isStale)).toEqual([]);
    expect(summary.verdict).toBeNull();
  });

  it("the partitioned leader serves no reads once its successor is elected", () => {
    const answered = summary.answers.filter(({ node, answeredAt }) => node === bandra && answeredAt !== null);
    const from = summary.reigns[1]!.from;
    expect(answered.some(({ askedAt }) => askedAt < staleReadMoments.partition)).toBe(true);
    expect(
      answered.filter(({ answeredAt }) => from < answeredAt! && answeredAt! < staleReadMoments.ebb),
    ).toEqual([]);
  });
});

it("bmcStaleRead throws if no seed elects the intended successor", () => {
  expect(() => bmcStaleRead.run({ bandraClock: 0.1 })).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: None of the 100 seeds starting at 1 makes Kurla the leader after Bandra.]`,
  );
});

/** Afternoons on which Bandra's clock is within the bound, and far too slow. */
const sound = bmcStaleRead.run({ bandraClock: 0.96 }).summary;
const slow = bmcStaleRead.run({ bandraClock: 0.4 }).summary;

describe("leases and promises in real time", () => {
  /** The last moment of Bandra's lease, and the first at which a ward that was loyal to Bandra may promise again. */
  function ends({ leases, promises }: typeof sound) {
    return {
      lease: Math.max(...leases.filter(({ node }) => node === 0).map(({ until }) => until)),
      promise: Math.min(...promises.filter(({ leader }) => leader === 0).map(({ until }) => until)),
    };
  }

  it("a lease expires before the followers' promises if clock drift is within the bound", () => {
    const { lease, promise } = ends(sound);
    expect(lease).toBeGreaterThan(staleReadMoments.partition);
    expect(lease).toBeLessThan(promise);
  });

  it("a lease outlasts the followers' promises if clock drift exceeds the bound", () => {
    const { lease, promise } = ends(slow);
    expect(lease).toBeGreaterThan(promise);
  });

  it("a partitioned leader serves reads until its reported lease expires", () => {
    const { answers, leases } = slow;
    const lease = leases.find(({ node }) => node === 0)!;
    const inFlood = answers.flatMap(({ node, answeredAt }) =>
      node === 0 && answeredAt !== null && answeredAt < staleReadMoments.ebb ? [answeredAt] : [],
    );
    expect(Math.max(...inFlood)).toBeLessThan(lease.until);
    expect(Math.max(...inFlood)).toBeGreaterThan(lease.until - 20_000);
  });
});

it("leaseModel holds for a lease timed from the heartbeat, with a margin for clock drift", async () => {
  expect((await verify(leaseModel())).outcome.kind).toBe("held");
});

it.each([
  ["counts from the answer", { leaseFrom: (_sent: number, answered: number) => answered }],
  ["has no margin for clocks", { leaseLength: (patience: number) => patience }],
])("leaseModel allows a stale read with a lease that %s", async (_, rules) => {
  const { outcome, counterexample } = await verify(leaseModel(rules));
  expect(outcome.kind).toBe("violated");
  expect(counterexample?.problem).toBe(
    "Bandra serves a read from its replica after Kurla has committed a payment",
  );
});
