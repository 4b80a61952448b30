import { readFile } from "node:fs/promises";
import { describe, expect, it } from "vitest";
import { at, reliableNetwork, simulate, type Trace } from "../../../src/engine/sim/index.ts";
import { voteSheet, type VoteSheetOptions } from "../../../src/figures/index.ts";
import {
  milliseconds,
  Process,
  protocolOf,
  type NodeId,
  type ProcessTypes,
} from "../../../src/protocols/core/index.ts";

/** A Paxos in which no message or field has the standard name. */
class Rounds extends Process<Rounds> {
  rnd = 0;
  vrnd = 0;
  vval = "";
  wanted = "";
  votes = 0;
  reports: { vrnd: number; vval: string }[] = [];
  onPropose({ value }: { value: string }) {
    this.wanted = value;
    this.broadcast("p1a", { rnd: 10 + this.id });
  }
  onP1a({ rnd }: { rnd: number }, from: NodeId) {
    if (rnd <= this.rnd) return this.send(from, "stale");
    this.rnd = rnd;
    this.send(from, "p1b", { rnd, vrnd: this.vrnd, vval: this.vval });
  }
  onP1b({ rnd, vrnd, vval }: { rnd: number; vrnd: number; vval: string }) {
    if (this.reports.push({ vrnd, vval }) !== 2) return;
    const [last] = this.reports.toSorted((a, b) => b.vrnd - a.vrnd);
    this.broadcast("p2a", { rnd, val: last!.vrnd === 0 ? this.wanted : last!.vval });
  }
  onP2a({ rnd, val }: { rnd: number; val: string }, from: NodeId) {
    if (rnd < this.rnd) return this.send(from, "stale");
    [this.rnd, this.vrnd, this.vval] = [rnd, rnd, val];
    this.send(from, "p2b", { rnd, val });
  }
  onP2b(vote: { rnd: number; val: string }) {
    if (++this.votes === 2) this.decide(vote.val);
  }
  onStale() {}
}

const { trace } = simulate({
  protocol: protocolOf(Rounds, 3),
  nodes: ["A", "B", "C"],
  seed: 1,
  network: reliableNetwork,
  schedule: [
    at(milliseconds(1), { kind: "request", node: 1, request: { kind: "propose", value: "x" } }),
    at(milliseconds(200), { kind: "request", node: 2, request: { kind: "propose", value: "y" } }),
  ],
});

type Options = NonNullable<Parameters<typeof voteSheet<ProcessTypes<Rounds>>>[1]>;

const translate: NonNullable<Options["translate"]> = (m) => {
  if (m.kind === "p1a") return { kind: "prepare", ballot: m.rnd };
  if (m.kind === "p1b")
    return {
      kind: "promise",
      ballot: m.rnd,
      accepted: m.vrnd === 0 ? null : { ballot: m.vrnd, value: m.vval },
    };
  if (m.kind === "p2a") return { kind: "accept", ballot: m.rnd, value: m.val };
  if (m.kind === "p2b") return { kind: "accepted", ballot: m.rnd, value: m.val };
  return undefined;
};

/** The same run with the standard messages, except for these kinds. */
const standardExcept = (...kinds: readonly string[]): Trace => ({
  ...trace,
  events: trace.events.map((event) =>
    "message" in event && !kinds.includes(event.message.kind)
      ? { ...event, message: translate(event.message) ?? event.message }
      : event,
  ),
});

/** A run in which each message is delivered at once, so that it is the cause of its receiver's next messages. */
const exchange = (...sent: readonly (readonly [from: number, to: number, message: object])[]): Trace => ({
  ...trace,
  events: sent.flatMap(([from, to, message], id) => [
    { kind: "send" as const, at: id, id, node: from, to, message },
    { kind: "deliver" as const, at: id, id, node: to, from, message },
  ]),
});

describe("voteSheet with translate", () => {
  it("draws a Paxos with other names, whose promise reports a vote in two fields", () => {
    expect(voteSheet(trace, { translate }).text).toMatchInlineSnapshot(`
      "The votes
      11 of B proposes x. A and B: promised, voted for x; C: promised, unheard, voted for x. Verdict: chosen x.
      12 of C proposes x. A and C: promised and reported 11, voted for x; B: promised and reported 11, unheard, voted for x. Verdict: chosen x."
    `);
  });

  it.each<VoteSheetOptions>([
    { seenBy: "12" },
    { until: milliseconds(100) },
    { labels: { "11": "b" }, rings: [{ acceptor: "A", ballot: "11", text: "here" }] },
  ])("draws what the standard messages would, given %j", (options) => {
    expect(voteSheet(trace, { ...options, translate }).svg).toBe(voteSheet(standardExcept(), options).svg);
  });

  it("runs the example in docs/simulator.md", async () => {
    const page = await readFile(new URL("../../../docs/simulator.md", import.meta.url), "utf8");
    const code = /```js\n(show\(voteSheet.*?)```/s.exec(page)![1]!;
    // oxlint-disable-next-line typescript/no-implied-eval -- A page holds its example as text.
    const run = new Function("show", "voteSheet", "trace", `return ${code}`) as (
      ...values: unknown[]
    ) => unknown;
    expect(run(({ text }: { text: string }) => text, voteSheet, trace)).toBe(
      voteSheet(standardExcept()).text,
    );
  });

  it("rejects a translation that forgets a kind", () => {
    const draw = () => voteSheet(trace, { translate: (m) => (m.kind === "p2b" ? undefined : translate(m)) });
    expect(draw).toThrow(
      'translate returns no message of the kind accepted in this run, but "p2b" seems to take its place',
    );
  });

  it("rejects a translation that reads a field which does not exist", () => {
    const draw = () =>
      voteSheet(trace, {
        translate: (m) =>
          // @ts-expect-error -- The field is called val.
          m.kind === "p2a" ? { kind: "accept", ballot: m.rnd, value: m.value } : translate(m),
      });
    expect(draw).toThrow('because its translation to accept has no field "value"');
  });
});

describe("voteSheet without translate", () => {
  it("lists the kinds of a run that it cannot read, and shows how to translate them", () => {
    expect(() => voteSheet(trace)).toThrowErrorMatchingInlineSnapshot(`
      [RangeError: voteSheet: no node sends a message of the kind prepare or accept in this run. It has only "p1a", "p1b", "p2a" and "p2b".
      A sheet draws a single decision, whose messages are prepare { ballot }, promise { ballot, accepted: { ballot, value } or null }, accept { ballot, value } and accepted { ballot, value }. If yours have other names, translate each of the four:
        voteSheet(trace, { translate: (m) => {
          if (m.kind === "p1a") return { kind: "prepare", ballot: m.round };
          // …and so on. Return undefined for a message that is none of them.
        } })]
    `);
  });

  it.each([
    [["p1b"], "promise", "p1b"],
    [["p2a"], "accept", "p2a"],
    [["p2b"], "accepted", "p2b"],
    [["p1a", "p1b"], "promise", "p1b"],
    [["p2a", "p2b"], "accept", "p2a"],
    [["p1b", "p2a"], "promise", "p1b"],
  ])("rejects a run that is standard except for %j", (kinds, missing, own) => {
    expect(() => voteSheet(standardExcept(...kinds))).toThrow(
      `kind ${missing} in this run, but "${own}" seems`,
    );
  });

  it("rejects another name for prepare only if the sheet would lack something", () => {
    expect(voteSheet(standardExcept("p1a")).svg).toBe(voteSheet(standardExcept()).svg);
    const until = trace.events.find((event) => event.kind === "send" && event.message.kind === "p1b")!.at;
    expect(() => voteSheet(standardExcept("p1a"), { until })).toThrow('kind prepare in this run, but "p1a"');
  });

  it.each([
    [{ kind: "prepare", round: 1 }, 'has no field "ballot"'],
    [
      { kind: "prepare", ballot: [1, 0] },
      'has a field "ballot" that is neither a number nor { round, node }',
    ],
    [{ kind: "promise", ballot: 1, last: null }, 'has no field "accepted"'],
    [{ kind: "promise", ballot: 1, accepted: "x" }, 'has a field "accepted" that is neither'],
    [{ kind: "promise", ballot: 1, accepted: { round: 0, value: "x" } }, 'has no field "accepted.ballot"'],
    [{ kind: "accepted", ballot: 1, val: "x" }, 'has no field "value"'],
  ])("names the field that %j gets wrong", (message, problem) => {
    const run = exchange([0, 1, { kind: "prepare", ballot: 1 }], [1, 0, message]);
    expect(() => voteSheet(run)).toThrow(`because it ${problem}`);
  });

  const prepare = (ballot: number) => ({ kind: "prepare", ballot });
  const promise = (ballot: number) => ({ kind: "promise", ballot, accepted: null });
  const accept = { kind: "accept", ballot: 1, value: "x" };

  it.each([
    [
      "every accept is outdated and refused",
      exchange(
        [0, 2, prepare(1)],
        [2, 0, promise(1)],
        [1, 2, prepare(2)],
        [2, 1, promise(2)],
        [0, 2, accept],
        [2, 0, { kind: "stale" }],
      ),
    ],
    ["an acceptor refuses even the first ballot", exchange([0, 1, prepare(1)], [1, 0, { kind: "reject" }])],
    [
      "a leader proposes a forwarded request without phase 1",
      exchange([1, 0, { kind: "forward" }], [0, 2, accept], [2, 0, { ...accept, kind: "accepted" }]),
    ],
  ])("draws a run that lacks a kind because %s", (_, run) => {
    expect(voteSheet(run).text).toContain("1 of A");
  });
});
