import { describe, expect, it } from "vitest";
import { simulate, describeTrace } from "../../../src/engine/sim/index.ts";
import { milliseconds, nodes, seconds, at, type Scheduled } from "../../../src/protocols/core/index.ts";
import { lastIndex, raftPhrases } from "../../../src/protocols/raft/index.ts";
import { askAt } from "../letters.ts";
import { steadyNetwork } from "../network.ts";
import { lettersOn, type LetterRules, type Letters } from "./letters.ts";

const three = ["Andheri", "Bandra", "Colaba"];

it("raftPhrases narrate a command from request to reply", () => {
  const { trace } = simulate<Letters>({
    protocol: lettersOn(3),
    nodes: three,
    seed: 1,
    network: steadyNetwork,
    schedule: [askAt(milliseconds(410), 2, "a")],
    untilTime: milliseconds(420),
  });
  const story = describeTrace(trace, raftPhrases).filter(({ at }) => at >= milliseconds(410));
  expect(story.map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "A client asks Colaba to execute “a” for client 0; Colaba forwards “a” for client 0 → Bandra.",
      "Bandra receives the forwarded request for “a” for client 0 from Colaba; it writes to disk and appends “a” for client 0 (term 1) after index 1 of term 1 → Andheri, Colaba.",
      "Andheri receives the AppendEntries for term 1 (“a” for client 0 (term 1) after index 1 of term 1) from Bandra; it writes to disk and answers that the logs match up to index 2 → Bandra.",
      "Colaba receives the AppendEntries for term 1 (“a” for client 0 (term 1) after index 1 of term 1) from Bandra; it writes to disk and answers that the logs match up to index 2 → Bandra.",
      "Bandra receives from Andheri the answer that the logs match up to index 2; it applies index 2 (“a” for client 0) and sends a heartbeat for term 1 (commit index 2) → Andheri.",
      "Bandra receives from Colaba the answer that the logs match up to index 2; it sends a heartbeat for term 1 (commit index 2) → Colaba.",
      "Andheri receives the AppendEntries for term 1 (heartbeat, commit index 2) from Bandra; it answers that the logs match up to index 2 → Bandra and applies index 2 (“a” for client 0).",
      "Colaba receives the AppendEntries for term 1 (heartbeat, commit index 2) from Bandra; it answers that the logs match up to index 2 → Bandra, applies index 2 (“a” for client 0) and answers client 0: “a”.",
      "Bandra receives from Andheri the answer that the logs match up to index 2.",
      "Bandra receives from Colaba the answer that the logs match up to index 2.",
    ]
  `);
});

const request = (time: number, node: number, client: number, sequence: number): Scheduled<Letters> =>
  at(time, { kind: "request", node, request: { kind: "execute", client, sequence, command: "x" } });

it("a restarted follower catches up in batches of up to 64 entries", () => {
  const asked = Array.from({ length: 500 }, (_, nth) => request(milliseconds(500 + nth), 0, nth, 0));
  const { states, trace } = simulate<Letters>({
    protocol: lettersOn(3),
    nodes: 3,
    seed: 1,
    schedule: [
      at(milliseconds(450), { kind: "crash", node: 2 }),
      ...asked,
      at(seconds(2), { kind: "restart", node: 2 }),
    ],
    untilTime: seconds(3),
  });
  expect(states.map((state) => state?.replica.service.length)).toEqual([500, 500, 500]);
  expect(new Set(states.map((state) => lastIndex(state!.log))).size).toBe(1);
  const sizes = trace.events.flatMap((event) =>
    event.kind === "send" && event.message.kind === "append-entries" ? [event.message.entries.length] : [],
  );
  expect(Math.max(...sizes)).toBe(64);
});

/** Counts followers against followers, as if the leader were none of the ensemble. */
const countsFollowersOnly: LetterRules = {
  agreedIndex(matched, leader) {
    const followers = matched.filter(({ node }) => node !== leader);
    const highestFirst = followers.map(({ matchIndex }) => matchIndex).toSorted((a, b) => b - a);
    return highestFirst[Math.floor(followers.length / 2)] ?? 0;
  },
};

/** How many of so many servers may crash, one after the other, with a client still being answered. */
function crashesSurvived(count: number, rules: LetterRules): number {
  for (let crashes = 1; ; crashes++) {
    const { decisions } = simulate<Letters>({
      protocol: lettersOn(count, { rules }),
      nodes: count,
      seed: 1,
      schedule: [
        ...nodes(crashes).map((node) => at<Letters>(milliseconds(1), { kind: "crash", node })),
        askAt(seconds(1), count - 1, "a"),
      ],
      untilTime: seconds(6),
    });
    if (!decisions.some(({ decision }) => decision.kind === "answered")) return crashes - 1;
  }
}

describe("Raft with a majority that counts the leader", () => {
  it.each([
    { count: 3, whole: 1, followersOnly: 0 },
    { count: 4, whole: 1, followersOnly: 1 },
    { count: 5, whole: 2, followersOnly: 1 },
  ])(
    "survives $whole crashes of $count, against $followersOnly if only followers count",
    ({ count, whole, followersOnly }) => {
      expect(crashesSurvived(count, {})).toBe(whole);
      expect(crashesSurvived(count, countsFollowersOnly)).toBe(followersOnly);
    },
  );
});
