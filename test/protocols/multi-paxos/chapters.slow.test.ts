import { describe, expect, it } from "vitest";
import type { Configuration } from "../../../src/protocols/multi-paxos/index.ts";
import { comeThrough, inStorms } from "../../conformance/log-suite.ts";
import { mapCandidate } from "../../conformance/multi-paxos-candidate.ts";
import { after, ask, campaign, decisions, lettersOn, promise, start, toldTo } from "./letters.ts";

type Chapter = NonNullable<Configuration["without"]>[number];

const chapters: readonly Chapter[] = ["membership", "reads", "snapshots", "batching"];
const coreOnly = mapCandidate("the core alone", 3, { without: chapters, snapshotEvery: 2 });

describe("Multi-Paxos without some of its chapters", () => {
  const candidates = chapters.map((chapter) =>
    mapCandidate(`without ${chapter}`, 3, { without: [chapter], snapshotEvery: 2 }),
  );

  it.each([coreOnly, ...candidates])("$name replicates a log through 40 storms", (candidate) => {
    comeThrough(inStorms(40, candidate));
  });
});

describe("the core alone", () => {
  const core = lettersOn(1, { without: chapters });

  it("gives each command a slot of its own", () => {
    const batching = lettersOn(3, { window: 1 });
    const single = lettersOn(3, { window: 1, without: ["batching"] });
    const sizes = [batching, single].map((protocol) => {
      const led = after(protocol, start, ask("a"), ask("b"), ...campaign.slice(1), promise(1));
      return toldTo(1, led).flatMap((message) =>
        message.kind === "accept" && message.value.kind === "commands" ? [message.value.commands.length] : [],
      );
    });
    expect(sizes).toEqual([[2], [1]]);
  });

  it("serves reads that go through the log, and refuses others", () => {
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

  it("refuses other members", () => {
    const membership = { kind: "majority" as const, nodes: [0, 1] };
    const request = { kind: "reconfigure" as const, number: 1, membership };
    expect(() => after(core, ...campaign, { kind: "request", request })).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: Cannot reconfigure: "membership" is listed in the \`without\` option.]`,
    );
  });
});
