import { expect, test } from "vitest";
import { resultText, verify } from "../../../../src/tools/verify/index.ts";
import { explore, explorer, racingExplorer } from "../../../../src/engine/check/index.ts";
import { reduce, replayStrictly } from "../../check/reduced/compare.ts";
import { brokenModels, correctModels, countingPaxos } from "./models.ts";

test.each(Object.entries(correctModels))("verify proves %s", async (_, model) => {
  expect(await verify(await model(), { states: 500_000, walks: "off" })).toMatchObject({
    outcome: { kind: "held" },
    gaps: [],
  });
});

const { "a duplicate counts twice": countsDuplicate, ...otherBugs } = brokenModels;

test("verify falls back on the exact search if the reduced one needs more duplicates than the model allows", async () => {
  const { report } = await verify(await countsDuplicate(), { walkers: [] });
  expect([report.search, report.violation?.property]).toEqual([undefined, "agreement"]);
});

test.each(Object.entries(otherBugs))(
  "the reduced search alone finds a real run in which %s",
  async (_, load) => {
    const model = await load();
    const report = reduce(model, Infinity, 10_000);
    if (typeof report === "string") expect.fail(report);
    expect(replayStrictly(model, report.violation!.script).broken?.property).toBe(report.violation!.property);
  },
);

test("verify says which search decided, and needs no `watches`", async () => {
  const model = await correctModels["Paxos, three ballots, a crash"]();
  const properties = model.properties!.map((property) => {
    const { watches: _, ...rest } = property;
    return rest;
  });
  expect(resultText(await verify({ ...model, properties }, { walks: "off" }))).toMatch(
    /^Held: Paxos satisfies every property in all [\d,]+ reduced states[^]*Reduced search: .*A reduced state holds a set/,
  );
});

test("verify does not accuse a protocol that only a duplicate would break, and says why the reduced search gave up", async () => {
  const result = await verify(await countingPaxos(), { states: 500_000, walks: "off" });
  expect(result.outcome).toEqual({ kind: "bound reached", bound: "state limit" });
  expect(resultText(result)).toContain("could not replay that on the model's own network");
  expect(resultText(result)).not.toContain("send them to one node");
});

test("verify says when a counterexample may not be a shortest one, and withholds it without walks", async () => {
  const model = await brokenModels["the last report wins"]();
  const options = { states: 300_000, walkers: [] };
  expect(resultText(await verify(model, options))).toMatch(
    /^Violated[^]*Found by the reduced search.*there may be a shorter/,
  );
  expect(resultText(await verify(model, { ...options, walks: "off" }))).toMatch(
    /^No violation so far[^]*The reduced search found a run of \d+ steps that violates "agreement"/,
  );
});

test("racingExplorer gives the same report however its work is divided", async () => {
  const model = await correctModels["Raft, two terms"]();
  const [one, other] = [7, 100_000].map((batch) => {
    const search = racingExplorer(model, { states: 5_000 }, false);
    while (search.advance(batch));
    const { states, ended, notes, reducedStates } = search.report();
    return { states, ended, notes, reducedStates };
  });
  expect(one).toEqual(other);
  expect(one!.notes![0]).toBe("The reduced search gave up, because it reached the state limit.");
});

test("explore drops dead messages although each request starts a higher ballot, and with an invariant on nodes", async () => {
  const model = { ...(await correctModels["Paxos, a crash"]()), crashes: { most: 1, nodes: [1] } };
  expect(explore(model)).toMatchObject({ states: 25_157, deadMessages: "left out" });
  expect(explore({ ...model, invariants: [({ nodes }) => nodes.length === 3] }).states).toBe(25_157);
});

test("explore continues an incomplete dead-message analysis as the search grows, also after it is resumed", async () => {
  const model = await correctModels["Multi-Paxos, two ballots"]();
  const early = explorer(model, { states: 1_000 });
  while (early.advance(1_000));
  expect(early.report().notes).toEqual([expect.stringContaining("kept all messages")]);
  const later = explorer(model, { states: 10_000_000 }, early.save!()!);
  while (later.advance(1_000) && later.report().deadMessages === "kept");
  const last = explorer(model, {}, later.save!()!);
  while (last.advance(1_000));
  expect(last.report()).toMatchObject({ ended: "exhausted", states: 17_088 });
});

test("the reduced search starts again if a declared symmetry or an inferred filter fails", async () => {
  const model = await correctModels["Paxos, three ballots, a crash"]();
  const forgetful = { name: "any", initial: {}, observe: () => null, violation: () => null };
  const properties = [...model.properties!, forgetful];
  const { report } = await verify({ ...model, properties }, { walks: "off" });
  expect(report).toMatchObject({ ended: "exhausted", search: "reduced" });
  const five = await correctModels["Paxos, five nodes, a crash"]();
  const nodes = [0, 1, 2, 3, 4].filter((idle) => five.requests!.every(({ node }) => node !== idle));
  const result = await verify({ ...five, symmetry: { nodes, idsUnder: [] } }, { walks: "off" });
  expect(resultText(result)).toMatch(/^Held[^]*started again without `symmetry`/);
});
