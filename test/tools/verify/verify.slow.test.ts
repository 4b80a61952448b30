import type { Playback } from "../../../src/figures/playback/data.ts";
import { afterEach, describe, expect, it } from "vitest";
import {
  singleDecreePhrases,
  acceptorRole,
  type AcceptorRole,
} from "../../../src/protocols/single-decree/index.ts";
import { show } from "../../../src/figures/index.ts";
import {
  verify,
  modelNamed,
  separateRoles,
  singleDecreeModel,
  type Progress,
} from "../../../src/tools/verify/index.ts";
import { headline } from "../../../src/tools/verify/result.ts";

const usual = acceptorRole<string>();

/** Accepts whatever it is asked to, whatever it has promised. */
const faithless: AcceptorRole<string> = {
  ...usual,
  onAccept: (state, from, message, learners) =>
    usual.onAccept({ ...state, promised: null }, from, message, learners),
};

const broken = separateRoles({ acceptors: 3, proposers: 2, ballots: 2 }, { acceptor: faithless });

describe("verify", () => {
  it("reports “held” with the state count and the bounds", async () => {
    const verdict = await verify(modelNamed("register-paxos", { clients: 1 }));
    expect(verdict.outcome).toEqual({ kind: "held" });
    expect(verdict.bounds).toContain("no crashes");
    const [headline] = textOf(verdict).split("\n");
    expect(headline).toMatchInlineSnapshot(
      `"Held: a register on single-decree Paxos satisfies every property in all 265 states within these bounds."`,
    );
  });

  it("describes a counterexample with the protocol's phrases and node names", async () => {
    const { outcome, counterexample } = await verify(broken, { phrases: singleDecreePhrases });
    expect(outcome).toEqual({ kind: "violated", property: "at most one value is chosen" });
    const story = counterexample!.story.map(({ text }) => text);
    expect(story[0]).toMatch(/^A client asks proposer \d to get/);
    expect(story).toHaveLength(counterexample!.script.length);
    expect(counterexample!.run.violation?.property).toBe("at most one value is chosen");
  });

  it("explores far fewer states if a separate node (`clerk`) is the only learner", async () => {
    const bounds = { nodes: 3, proposers: 1, ballots: 1 };
    const everyone = await verify(singleDecreeModel(bounds));
    const clerk = await verify(singleDecreeModel({ ...bounds, clerk: true }));
    expect([everyone.outcome, clerk.outcome]).toEqual([{ kind: "held" }, { kind: "held" }]);
    expect(clerk.vacuous).toEqual([]);
    expect(clerk.report.states).toBeLessThan(everyone.report.states / 10);
  });

  it("reports “bound reached”, not “held”, at the state limit", async () => {
    const verdict = await verify(modelNamed("single-decree"), { states: 1_000 });
    expect(verdict.outcome).toEqual({ kind: "bound reached", bound: "state limit" });
    expect(textOf(verdict)).toMatch(/^No violation so far in 1,\d\d\d states/);
    expect(textOf(verdict)).toMatch(/\d+ states found but not yet explored: the queue is still growing/);
  });

  it("reports that the queue is no longer growing late in a search", async () => {
    const { report } = await verify(modelNamed("multi-paxos"), { states: 126_000, exact: true });
    expect(report.waiting).toMatchObject({ isGrowing: false });
  });

  it("reports states per second only for a long search", async () => {
    expect(textOf(await verify(modelNamed("register-paxos")))).not.toContain("per second");
    expect(textOf(await verify(modelNamed("multi-paxos"), { exact: true }))).toMatch(/[\d,]+ per second/);
  });

  it("reports the probability that a search with fingerprints missed a state", async () => {
    const verdict = await verify(modelNamed("register-paxos", { clients: 1 }));
    const report = { ...verdict.report, omissionProbability: 1 / 30_100 };
    expect(headline(verdict)).not.toContain("missed some");
    expect(headline({ ...verdict, report })).toMatchInlineSnapshot(
      `"Held: a register on single-decree Paxos satisfies every property in all 265 states within these bounds, unless the search missed some: it ran short of memory and continued with state fingerprints. The probability of a miss is at most 1 in 30,000."`,
    );
  });

  it("flags a result as vacuous if an expected event never occurs", async () => {
    const model = modelNamed("single-decree");
    const verdict = await verify({ ...model, requests: [] });
    expect(verdict.vacuous).toContain("a value is learned");
    expect(textOf(verdict)).toMatch(/^Held, vacuously: .* in the only reachable state within these bounds\./);
    expect(textOf(verdict)).toContain("VACUOUS: expected but never reached: a value is learned");
    const [verdictAndWarning = ""] = htmlOf(verdict).split("<details>");
    expect(verdictAndWarning, "what is vacuous must not look green").toContain("VACUOUS");
    expect(verdictAndWarning).toContain("data-vacuous");
  });

  it("draws only the nodes that take part in the counterexample", async () => {
    const bounds = { nodes: 3, proposers: 2, ballots: 2, clerk: true };
    const verdict = await verify(singleDecreeModel(bounds, { acceptor: faithless }));
    const [, json = ""] = /<script type="application\/json">(.*?)<\/script>/.exec(htmlOf(verdict)) ?? [];
    const { lanes } = JSON.parse(json) as Playback;
    expect(lanes).toContain("Kurla");
    expect(lanes).not.toContain("Clerk");
  });

  it("returns a result that `show` renders with its outcome and a counterexample player", async () => {
    const shown: { readonly "text/html"?: unknown; readonly "text/plain": string }[] = [];
    show(await verify(broken), { host: { name: "test", publish: (bundle) => shown.push(bundle) } });
    expect(shown[0]!["text/html"]).toContain('data-outcome="violated"');
    expect(shown[0]!["text/html"]).toContain('class="paxoslab-player"');
    expect(shown[0]!["text/plain"]).toMatch(/^Violated: at most one value is chosen/);
  });
});

describe("a running verify", () => {
  it("reports non-decreasing state counts to onProgress", async () => {
    const heard: Progress[] = [];
    await verify(modelNamed("register-paxos"), { onProgress: (progress) => heard.push(progress) });
    const counts = heard.map(({ states }) => states);
    expect(counts.length).toBeGreaterThan(3);
    expect(counts).toEqual(counts.toSorted((a, b) => a - b));
  });

  it("returns a partial report when it is aborted", async () => {
    const stop = new AbortController();
    const verdict = await verify(modelNamed("single-decree", { ballots: 4 }), {
      signal: stop.signal,
      onProgress: ({ states }) => {
        if (states > 10_000) stop.abort();
      },
    });
    expect(verdict.outcome).toEqual({ kind: "bound reached", bound: "stopped" });
    expect(verdict.report.states).toBeGreaterThan(10_000);
  });
});

const htmlOf = (verdict: object): string =>
  (verdict as Record<symbol, () => { readonly "text/html": string }>)[Symbol.for("Jupyter.display")]!()[
    "text/html"
  ];

const textOf = (verdict: object): string =>
  (verdict as Record<symbol, () => string>)[Symbol.for("nodejs.util.inspect.custom")]!();

describe("verify in a notebook", () => {
  const kernel = globalThis as { display?: unknown };
  const publish = Symbol.for("paxoslab.publish");
  afterEach(() => {
    delete kernel.display;
    Reflect.deleteProperty(globalThis, publish);
  });

  it("shows a progress line during a long search, and clears it at the end", async () => {
    const lines: string[] = [];
    const note = (words: unknown): void => void lines.push((words as { "text/plain": string })["text/plain"]);
    kernel.display = (words: unknown) => {
      note(words);
      return { update: note };
    };
    Reflect.set(globalThis, publish, () => undefined);
    await verify(modelNamed("register-paxos", { clients: 3 }), { seconds: 1.3, exact: true });
    expect(lines[0]).toMatch(
      /^[\d,]+ states, depth \d+, [\d,]+ queued \((growing|not growing)\), [\d,]+ per second, \d+ MB, [1-9]\d*\.\d s$/,
    );
    expect(lines.at(-1)).toBe("");
  });

  it("shows no progress line for a short search", async () => {
    kernel.display = () => expect.fail("nothing to show");
    Reflect.set(globalThis, publish, () => undefined);
    await verify(modelNamed("naive-first-come"));
  });
});
