import { describe, expect, test } from "vitest";
import { MultiPaxos, Paxos } from "../../../src/course/listings/index.ts";
import { compare } from "../../../src/experiments/compare/index.ts";
import { displayOf } from "../../../src/figures/index.ts";
import { milliseconds, Process } from "../../../src/protocols/core/index.ts";

describe("a liar", () => {
  test.each(["Multi-Paxos", "Raft", "Zab", "Viewstamped Replication", "MultiPaxos", "Paxos"] as const)(
    "makes %s choose two values, which its sheet shows",
    async (name) => {
      const protocol = name === "Paxos" ? Paxos : name === "MultiPaxos" ? MultiPaxos : name;
      const result = await compare([protocol], { fault: "leader lies", runs: 3 });
      expect(result.rows).toMatchObject([{ unsafe: 3, unanswered: 0, wait: null, messages: null }]);
      expect(result.figure.alt).toContain("unsafe in 3 of 3 runs");
      expect(result.open(protocol)).toMatchObject({
        kind: "sheet",
        text: expect.stringMatching(/both chosen|chosen \w+ and \w+/),
      });
    },
  );

  test("only delays PBFT and HotStuff", async () => {
    const result = await compare(["PBFT", "HotStuff"], { fault: "leader lies", nodes: [4, 5], runs: 3 });
    for (const row of result.rows) expect(row).toMatchObject({ unsafe: 0, unanswered: 0 });
    expect(() => result.open("PBFT")).toThrow("No run of PBFT was unsafe");
  });
});

/** Decides at once, but only in the runs whose request comes at an even microsecond. */
class Moody extends Process<Moody> {
  onPropose({ value }: { value: string }) {
    if (this.now % 2 === 0) this.decide(value);
  }
}

test("runs without an answer count as the slowest, in the rows, on the chart and in its text", async () => {
  const { rows, figure } = await compare([Moody], { runs: 100, seed: 3, plot: ["wait", "p95"] });
  const [{ unanswered, wait, p95 }] = rows as [(typeof rows)[0]];
  expect(unanswered).toBeGreaterThan(30);
  expect([wait === Infinity, p95]).toEqual([unanswered >= 50, Infinity]);
  for (const shown of [figure.alt, JSON.stringify(figure.data)])
    expect(shown).toContain(`no answer in ${unanswered} of 100 runs`);
  const lines = await compare([Moody], { runs: 100, seed: 3, delay: [10, 20] });
  expect(JSON.stringify(lines.figure.layout.annotations)).toContain(`${unanswered} unanswered`);
});

test("a list of numbers becomes the x axis, and the result displays its chart", async () => {
  const result = await compare(["Multi-Paxos", "Fast Paxos"], { delay: [40, 10], runs: 10 });
  expect(result.figure.data).toMatchObject([
    { name: "Multi-Paxos", x: [10, 40], y: [expect.closeTo(40, -1), expect.closeTo(160, -1.5)] },
    { name: "Fast Paxos", x: [10, 40], y: [expect.closeTo(20, -1), expect.closeTo(80, -1.5)] },
  ]);
  // Only the delay differs between the points.
  expect(new Set(result.rows.map(({ timeout }) => timeout))).toEqual(new Set([800]));
  expect(displayOf(result)!()["text/plain"]).toContain("Fast Paxos is favoured");
});

describe("a class", () => {
  test("that decides what nobody asked for is unsafe, and without Paxos's messages its run is drawn in space and time", async () => {
    class Invents extends Process<Invents> {
      onPropose() {
        this.decide("a statue");
      }
    }
    const result = await compare([Invents], { runs: 1 });
    expect(result.open()).toMatchObject({
      kind: "space-time",
      title: expect.stringContaining("which no client had asked for"),
    });
  });

  test("gets the timeout in its field, as a duration", async () => {
    class Waits extends Process<Waits> {
      timeout = milliseconds(1);
      value = "";
      onPropose({ value }: { value: string }) {
        this.value = value;
        this.setTimer("done", { min: this.timeout, max: this.timeout });
      }
      onDone() {
        this.decide(this.value);
      }
    }
    const { rows } = await compare([Waits], { timeout: [100, 300], runs: 5 });
    expect(rows.map(({ wait }) => wait)).toEqual([expect.closeTo(120, -1), expect.closeTo(320, -1)]);
  });

  test("that throws ends the comparison with its own error", async () => {
    const slip = new SyntaxError("a slip");
    class Throws extends Paxos {
      override onPrepare() {
        throw slip;
      }
    }
    await expect(compare([Throws])).rejects.toBe(slip);
  });
});

test("a signal ends a long comparison", async () => {
  await expect(compare(["PBFT"], { runs: 100_000, signal: AbortSignal.timeout(1) })).rejects.toThrow(
    /timeout/,
  );
});

class Silent extends Process<Silent> {}
class InMilliseconds extends Paxos {
  timeout = 200;
}

test.each([
  [["Paxos"], {}, 'There is no protocol "Paxos". Choose from "Multi-Paxos", '],
  ["Raft", {}, "compare needs a list of protocols"],
  [[{ name: "mine" }], {}, "classes that extend Process"],
  [["Raft", "Raft"], {}, "the same name"],
  [[Silent], {}, "Silent takes no requests"],
  [["Raft"], { faults: "none" }, /faults.*fault/],
  [["Raft"], { fault: "crash" }, 'There is no fault "crash"'],
  [["Raft"], { plot: "latency" }, 'There is no quantity "latency"'],
  [["Raft"], { loss: 10 }, "loss must be a share from 0 to 0.99, such as 0.1 for 10%; got 10."],
  [["Raft"], { timeout: milliseconds(200) }, "timeout must be a number of milliseconds"],
  [["Raft"], { delay: null }, "delay must be a number of milliseconds"],
  [["Raft"], { nodes: [] }, "needs at least one value"],
  [["Raft"], { runs: [5, 10] }, "runs must be one number"],
  [["Raft"], { nodes: [3, 5], loss: [0, 0.1] }, "Only one option can be a list, but nodes and loss are."],
  [["Raft"], { plot: "p99", runs: 100 }, "needs at least 400 runs"],
  [["PBFT"], { nodes: 3 }, "PBFT needs at least 4 nodes"],
  [["Viewstamped Replication"], { nodes: 4 }, "Viewstamped Replication needs an odd number of nodes"],
  [["Raft", "Fast Paxos"], { clients: [1, 2] }, "Fast Paxos decides only one value"],
  [[Paxos], { timeout: 100 }, "would change nothing in Paxos"],
  [[InMilliseconds], { timeout: 100 }, "timeout = milliseconds(200)"],
])("compare(%j, %j) is refused", async (protocols, options, message) => {
  await expect(compare(protocols as never, options as never)).rejects.toThrow(message);
});
