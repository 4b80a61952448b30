import { describe, expect, it } from "vitest";
import type { Configuration } from "../../../src/protocols/multi-paxos/index.ts";
import { expectTrialPasses, inStorms } from "../conformance/log-suite.ts";
import { mapCandidate } from "../conformance/multi-paxos-candidate.ts";
import { after, ask, campaign, decisions, lettersOn, promise, start, sentTo } from "./letters.ts";

type Chapter = NonNullable<Configuration["without"]>[number];

const chapters: readonly Chapter[] = ["membership", "reads", "snapshots", "batching"];
const coreOnly = mapCandidate("the core alone", 3, { without: chapters, snapshotEvery: 2 });

describe("Multi-Paxos with optional features disabled", () => {
  const candidates = chapters.map((chapter) =>
    mapCandidate(`without ${chapter}`, 3, { without: [chapter], snapshotEvery: 2 }),
  );

  it.each([coreOnly, ...candidates])("$name replicates a log in 40 randomised fault runs", (candidate) => {
    expectTrialPasses(inStorms(40, candidate));
  });
});

describe("core Multi-Paxos", () => {
  const core = lettersOn(1, { without: chapters });

  it("gives each command a slot of its own", () => {
    const batching = lettersOn(3, { window: 1 });
    const single = lettersOn(3, { window: 1, without: ["batching"] });
    const sizes = [batching, single].map((protocol) => {
      const led = after(protocol, start, ask("a"), ask("b"), ...campaign.slice(1), promise(1));
      return sentTo(1, led).flatMap((message) =>
        message.kind === "accept" && message.value.kind === "commands" ? [message.value.commands.length] : [],
      );
    });
    expect(sizes).toEqual([[2], [1]]);
  });

  it("serves reads through the log, and rejects quorum reads", () => {
    const read = (by: "log" | "quorum") =>
      after(core, ...campaign, {
        kind: "request",
        request: { kind: "read", client: 0, sequence: 0, command: "a", by },
      });
    expect(decisions(read("log"))).toEqual(["0: a", "→ a"]);
    expect(() => read("quorum")).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: Client 0 requested a quorum read, but "reads" is listed in the \`without\` option. Use by: "log".]`,
    );
  });

  it("rejects reconfiguration", () => {
    const membership = { kind: "majority" as const, nodes: [0, 1] };
    const request = { kind: "reconfigure" as const, number: 1, membership };
    expect(() => after(core, ...campaign, { kind: "request", request })).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: Cannot reconfigure: "membership" is listed in the \`without\` option.]`,
    );
  });
});
