import { describe, expect, it } from "vitest";
import { expectMessages, toAll, type Step } from "../../../src/course/judge/cases.ts";

const send = (to: number, message: unknown): Step["effects"][number] => ({ kind: "send", to, message });

describe("what others hear", () => {
  const wanted = toAll([1, 2], { kind: "prepare", ballot: { round: 1, node: 0 } });

  it("may be said in any order, and more than once: the network does that, too", () => {
    const [one, two] = wanted.map(({ to, message }) => send(to, message));
    expect(
      expectMessages("", { effects: [two!, one!, two!, { kind: "persist", value: 1 }] }, wanted),
    ).toBeNull();
  });

  it("is missed when it is not said, and noticed when it should not be", () => {
    const [one] = wanted.map(({ to, message }) => send(to, message));
    expect(expectMessages("Asked", { effects: [one!] }, wanted)?.sentence).toMatchInlineSnapshot(
      `"Asked: it should send prepare (ballot 1:0) to nodes 1, 2; it sends prepare (ballot 1:0) to node 1."`,
    );
    expect(expectMessages("Asked", { effects: [one!] }, [])?.sentence).toMatch(
      /it should send nothing; it sends prepare/,
    );
  });

  it("goes to all, if everybody should hear the same", () => {
    const vote = { kind: "accepted", ballot: { round: 1, node: 0 } };
    expect(
      expectMessages("Asked", { effects: [] }, toAll([0, 1, 2, 3, 4], vote))?.sentence,
    ).toMatchInlineSnapshot(`"Asked: it should send accepted (ballot 1:0) to all five; it sends nothing."`);
  });

  it("is compared as data, however long it is", () => {
    const long = "x".repeat(1_000);
    expect(
      expectMessages("", { effects: [send(1, `${long}a`)] }, [{ to: 1, message: `${long}b` }]),
    ).not.toBeNull();
  });
});
