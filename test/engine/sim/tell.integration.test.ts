import { describe, expect, it } from "vitest";
import { bmcStorm } from "../../support/fixtures/scenarios/paxos/fault-run.ts";
import { bmcTakeover } from "../../support/fixtures/scenarios/paxos/takeover.ts";
import {
  at,
  reliableNetwork,
  decidedAt,
  simulate,
  describeTrace,
  whoCrashed,
  whoDecided,
  whoSent,
  type Scheduled,
} from "../../../src/engine/sim/index.ts";
import { majority, milliseconds, nodes } from "../../../src/protocols/core/index.ts";
import {
  propose,
  singleDecree,
  singleDecreePhrases,
  type SingleDecree,
} from "../../../src/protocols/single-decree/index.ts";
import { ask, persist, play, send } from "./puppet.ts";

type V = SingleDecree<string>;

function story(schedule: readonly Scheduled<V>[] = []): readonly string[] {
  const { trace } = simulate<V>({
    protocol: singleDecree({ quorums: majority(nodes(3)) }),
    nodes: ["Andheri", "Bandra", "Colaba"],
    seed: 1,
    network: reliableNetwork,
    schedule: [propose(0, "drains"), ...schedule],
  });
  return describeTrace(trace, singleDecreePhrases).map(({ text }) => text);
}

describe("tell (narration of a trace)", () => {
  it("writes one sentence per input, with all its effects", () => {
    const lines = story();
    expect(lines[0]).toMatchInlineSnapshot(
      `"A client asks Andheri to get “drains” chosen; Andheri writes to disk and prepares ballot 1:0 → itself, Bandra, Colaba."`,
    );
    expect(lines).toContain(
      "Bandra receives the prepare for ballot 1:0 from Andheri; " +
        "it writes to disk and promises ballot 1:0 (nothing accepted yet) → Andheri.",
    );
    expect(lines.filter((line) => line.endsWith("it learns that “drains” is chosen."))).toHaveLength(3);
  });

  it("describes faults, and messages lost to a crashed node", () => {
    const lines = story([
      at(milliseconds(1), { kind: "crash", node: 1 }),
      at(milliseconds(100), { kind: "restart", node: 1 }),
      at(milliseconds(200), { kind: "partition", label: "the flood", groups: [[0], [1, 2]] }),
      at(milliseconds(300), { kind: "heal", label: "the flood" }),
    ]);
    expect(lines).toContain("Bandra crashes.");
    expect(lines).toContain(
      "The prepare for ballot 1:0 from Andheri to Bandra is lost: the receiver is down.",
    );
    expect(lines).toContain("Bandra restarts: it has no saved state to recover.");
    expect(lines).toContain("The network is partitioned (the flood): Andheri | Bandra and Colaba.");
    expect(lines).toContain("The network heals (the flood).");
  });

  it("distinguishes a lost disk from one that was never written", () => {
    const lines = story([
      at(milliseconds(100), { kind: "crash", node: 1 }),
      at(milliseconds(200), { kind: "restart", node: 1, disk: "lost" }),
    ]);
    expect(lines).toContain("Bandra restarts: it finds its disk empty.");
  });

  it("lists every message of a step, even after one that is lost", () => {
    const { trace } = play({
      nodes: 4,
      network: {
        ...reliableNetwork,
        latency: { kind: "constant", latency: 10 },
        link: (_, to) => (to === 1 ? { loss: 1 } : undefined),
      },
      schedule: [ask(0, 0, send(1, "hello"), send(2, "hello"), persist("said it"), send(3, "good night"))],
    });
    const told = describeTrace(trace);
    expect(told.slice(0, 2).map(({ text }) => text)).toMatchInlineSnapshot(`
      [
        "A client asks node 0 for [send (to 1, message “hello”), send (to 2, message “hello”), persist (value “said it”), send (to 3, message “good night”)]; node 0 sends “hello” → node 1, node 2, writes to disk and sends “good night” → node 3.",
        "“hello” from node 0 to node 1 is lost.",
      ]
    `);
    const loss = trace.events.findIndex(({ kind }) => kind === "drop");
    expect(told[1]).toMatchObject({ from: loss, to: loss + 1 });
  });

  it("counts equal messages to one node", () => {
    const { trace } = play({ schedule: [ask(0, 0, send(1, "hello"), send(1, "hello"))] });
    expect(describeTrace(trace)[0]!.text).toMatch(/node 0 sends “hello” → node 1 \(twice\)\.$/);
  });

  it("covers every send of a randomised fault run exactly once", () => {
    const { trace } = bmcStorm.run({ seed: 7 });
    const sends = trace.events.flatMap(({ kind }, index) => (kind === "send" ? [index] : []));
    const steps = describeTrace(trace).filter(({ from }) => trace.events[from]!.kind !== "drop");
    expect(trace.events.some(({ kind }) => kind === "drop")).toBe(true);
    for (const index of sends) {
      expect(steps.filter(({ from, to }) => from < index && index < to)).toHaveLength(1);
    }
  });

  it("spells out messages of a protocol that has no phrases", () => {
    const { trace } = play({ schedule: [ask(0, 0, send(1, "hello"))] });
    expect(describeTrace(trace).map(({ text }) => text)[1]).toBe("node 1 receives “hello” from node 0.");
  });

  it("describes a client's call by its sequence number", () => {
    const message = { kind: "call", sequence: 2, operation: { kind: "write", value: 7 } };
    const events = [{ at: 0, kind: "deliver", node: 0, id: 0, from: 1, message }] as const;
    const trace = { protocol: "store", seed: null, names: ["server", "Bandra"], events };
    expect(describeTrace(trace)[0]!.text).toMatchInlineSnapshot(
      `"server receives call 2: write (value 7) from Bandra."`,
    );
    const other = { ...message, ballot: 1 };
    expect(describeTrace({ ...trace, events: [{ ...events[0], message: other }] })[0]!.text).toContain(
      "ballot 1",
    );
  });

  it("gives the range of events that each sentence covers", () => {
    const { trace } = simulate<V>({
      protocol: singleDecree({ quorums: majority(nodes(3)) }),
      nodes: 3,
      seed: 1,
      schedule: [propose(0, "drains")],
    });
    for (const { from, to, text } of describeTrace(trace)) {
      const [input, ...effects] = trace.events.slice(from, to);
      expect(["start", "deliver", "request", "timer", "crash", "drop"], text).toContain(input!.kind);
      for (const effect of effects) expect(effect).toMatchObject({ node: (input as { node: number }).node });
    }
  });
});

describe("trace queries", () => {
  const { trace, run } = bmcTakeover.run({ seed: 1 });

  it("whoDecided and decidedAt give the deciding nodes in order, and the times", () => {
    const [first] = run.decisions;
    expect(whoDecided(trace)).toEqual(run.decisions.map(({ node }) => trace.names[node]));
    expect(decidedAt(trace)).toBe(first!.at / 1_000);
    expect(decidedAt(trace, "Kurla")).toBeGreaterThan(decidedAt(trace)!);
    expect(decidedAt(trace, "Bandra")).toBeUndefined();
    expect(whoDecided(trace, { value: "nothing of the kind" })).toEqual([]);
  });

  it("whoSent matches messages by kind or by fields", () => {
    expect(whoSent(trace, "prepare")).toEqual(["Bandra", "Kurla"]);
    expect(whoSent(trace, { kind: "prepare", ballot: { node: 1 } })).toEqual(["Kurla"]);
    expect(whoSent(trace, { kind: "accepted" })).toHaveLength(4);
  });

  it("whoCrashed lists the crashed nodes", () => {
    expect(whoCrashed(trace)).toEqual(["Bandra"]);
  });
});
