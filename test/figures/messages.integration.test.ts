import * as fc from "fast-check";
import { expect, it } from "vitest";
import { flightsOf, messagesOf } from "../../src/figures/messages.ts";
import { fastPaxosLabels, paxosRoles, spaceTime } from "../../src/figures/index.ts";
import { contention } from "../../src/course/scenarios/index.ts";
import { traceOf, traces } from "./support/trace-builder.ts";
import { always } from "../support/always.ts";

it("flightsOf returns one flight per delivery, per drop and per message still in flight", async () => {
  await always(
    fc.property(traces, ({ sent, trace }) => {
      const flights = flightsOf(trace);
      const ends = (kind: string) => flights.filter(({ end }) => end.kind === kind).length;
      expect(ends("delivered")).toBe(trace.events.filter(({ kind }) => kind === "deliver").length);
      expect(ends("dropped")).toBe(trace.events.filter(({ kind }) => kind === "drop").length);
      expect(ends("under way")).toBe(sent.filter(({ fate }) => fate.kind === "under way").length);
    }),
  );
});

it("messagesOf counts a duplicated message once", async () => {
  await always(
    fc.property(traces, ({ sent, trace }) => {
      expect(messagesOf(trace)).toHaveLength(sent.length);
    }),
  );
});

it("flightsOf marks the second delivery of an id as the duplicate", () => {
  const trace = traceOf(
    ["a", "b"],
    [{ at: 0, from: 0, to: 1, kind: "prepare", fate: { kind: "delivered", after: [5, 9] } }],
  );
  expect(flightsOf(trace).map(({ end }) => end)).toEqual([
    { kind: "delivered", at: 5, duplicate: false },
    { kind: "delivered", at: 9, duplicate: true },
  ]);
});

const words = fastPaxosLabels.words!.message!;

it.each([
  { message: { kind: "proposal", value: "drains" }, says: "proposal drains" },
  { message: { kind: "2a", round: 1, ask: { kind: "any" } }, says: "2a (1) any" },
  { message: { kind: "2a", round: 2, ask: { kind: "value", value: "roads" } }, says: "2a (2) roads" },
  { message: { kind: "1b", round: 3, vrnd: 1, vval: "roads" }, says: "1b (3) last: roads (1)" },
  { message: { kind: "1b", round: 3, vrnd: 0, vval: null }, says: "1b (3) never voted" },
])("a Fast Paxos message is labelled $says", ({ message, says }) => {
  expect(words(message)).toBe(says);
});

it("paxosRoles covers every kind of message in a Fast Paxos run", () => {
  const { trace } = contention.run({ proposers: 3, jitter: 3_000, recovery: "new round" });
  const kinds = new Set(trace.events.flatMap((event) => (event.kind === "send" ? [event.message.kind] : [])));
  expect([...kinds].filter((kind) => !(kind in paxosRoles))).toEqual([]);
  expect(spaceTime(trace, { ...fastPaxosLabels }).svg).toContain("2a (1) any");
});
