import { describe, expect, it } from "vitest";
import { Meter } from "../../../src/engine/monitoring/index.ts";
import { simulate, describeTrace } from "../../../src/engine/sim/index.ts";
import { byzantineGroup } from "../../../src/protocols/byzantine/index.ts";
import { milliseconds, type Time, at, type Scheduled } from "../../../src/protocols/core/index.ts";
import {
  hotStuff,
  hotStuffMonitoring,
  hotStuffPhrases,
  type HotStuff,
} from "../../../src/protocols/hotstuff/index.ts";
import { steadyNetwork } from "../network.ts";

type Letters = HotStuff<readonly string[], string, string>;

const letters = {
  name: "letters",
  initial: [],
  apply: (state: readonly string[], letter: string) => ({ state: [...state, letter], result: letter }),
};

const group = byzantineGroup(4);
const four = ["Andheri", "Bandra", "Colaba", "Dadar"];

const asks = (time: Time, node: number, client: number): Scheduled<Letters> =>
  at(time, { kind: "request", node, request: { kind: "execute", client, sequence: 0, command: "drains" } });

function story(schedule: readonly Scheduled<Letters>[]) {
  const meter = new Meter<Letters>(hotStuffMonitoring(group));
  const { trace } = simulate<Letters>({
    protocol: hotStuff({ group, service: letters }),
    nodes: four,
    seed: 1,
    network: steadyNetwork,
    schedule,
    untilTime: milliseconds(1_000),
    observer: (event) => meter.observe(event),
  });
  return { texts: describeTrace(trace, hotStuffPhrases).map(({ text }) => text), meter };
}

describe("a HotStuff command, from request to reply", () => {
  const { texts, meter } = story([asks(0, 3, 0)]);

  it("is narrated step by step", () => {
    const atDadar = texts.filter((text) => text.includes("Dadar receives") || text.startsWith("A client"));
    expect(atDadar).toMatchInlineSnapshot(`
      [
        "A client asks Dadar for “drains”; Dadar forwards “drains” → Andheri, Bandra, Colaba.",
        "Dadar receives the proposal of block 1 (“drains”) from Bandra; it writes to disk and votes for block 1 → Bandra.",
        "Dadar receives the proposal of block 2 (no commands) from Colaba; it writes to disk and votes for block 2 → Colaba.",
        "Dadar receives Colaba’s new-view message for view 3 (with the certificate of block 2); it writes to disk and proposes block 3 (no commands) on top of block 2 → Andheri, Bandra, Colaba.",
        "Dadar receives Andheri’s vote for block 3.",
        "Dadar receives Bandra’s vote for block 3; it writes to disk, executes block 1 (“drains”) and sends a new-view message for view 4 with the certificate of block 3 → Andheri.",
        "Dadar receives Colaba’s vote for block 3.",
        "Dadar receives Andheri’s reply to client 0 (“drains”); it accepts the result “drains” for client 0.",
        "Dadar receives the proposal of block 4 (no commands) from Andheri; it writes to disk and votes for block 4 → Andheri.",
        "Dadar receives Bandra’s reply to client 0 (“drains”).",
        "Dadar receives Colaba’s reply to client 0 (“drains”).",
      ]
    `);
  });

  it("is measured as one decision, 12 proposal messages and 12 votes", () => {
    const { proposals, messages } = meter.metrics(milliseconds(1_000));
    expect(proposals.timeToDecide.count).toBe(1);
    expect(messages.campaigns).toBe(0);
    // Four views of a proposal to three, and of a vote of each.
    expect(messages.kinds).toMatchObject({ generic: { sent: 12 }, vote: { sent: 12 } });
  });
});

it("after a HotStuff leader crashes, the next one proposes with proof that its view has begun", () => {
  const { texts } = story([at(0, { kind: "crash", node: 1 }), asks(milliseconds(1), 3, 0)]);
  const atColaba = texts.filter((text) => text.startsWith("Colaba") && text.includes("with proof that"));
  expect(atColaba).toMatchInlineSnapshot(`
    [
      "Colaba receives Andheri’s new-view message for view 2 (with no certificate); it writes to disk and proposes block 2 (“drains”) on top of genesis with proof that view 2 has begun → Andheri, Bandra, Dadar.",
    ]
  `);
});
