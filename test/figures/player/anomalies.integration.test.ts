import { expect, test } from "vitest";
import {
  counterexamplePlaybackOf,
  debugPlaybackOf,
  type Playback,
} from "../../../src/figures/player/index.ts";
import { tellWithAnomalies } from "../../../src/tools/verify/index.ts";
import { describeTrace, type Trace } from "../../../src/engine/sim/index.ts";

const message = { kind: "vote", term: 1 };
const send = (id: number) => ({ at: 0, node: 0, kind: "send", id, to: 1, message }) as const;
const deliver = (id: number) => ({ at: 0, node: 1, kind: "deliver", id, from: 0, message }) as const;
const timeout = (node: number) => ({ at: 0, node, kind: "timer", timer: "election" }) as const;
const reboot = (node: number): Trace["events"] => [
  { at: 0, node, kind: "crash" },
  { at: 0, node, kind: "start", persisted: null },
];

/** A run in which message 0 arrives after the given events. */
const arrivingAfter = (events: Trace["events"]): Trace => ({
  protocol: "votes",
  seed: null,
  names: ["A", "B", "C"],
  events: [timeout(0), send(0), send(1), ...events, deliver(0)],
});
const lastText = ({ situations }: Playback): string => situations.flatMap(({ moves }) => moves).at(-1)!.text;

const plain = "B receives “vote” {term: 1} from A.";
const late = `${plain} The message it received was sent in step 1`;

test.each<[string, Trace["events"], string]>([
  ["nothing", [], plain],
  ["the restart of a third node", reboot(2), plain],
  ["a later message", [deliver(1)], `${late}.`],
  ["a timeout of its receiver", [timeout(1)], `${late}.`],
  ["many other steps", Array.from({ length: 10 }, () => timeout(2)), `${late}.`],
  ["a copy of itself", [deliver(0)], `Duplicate: ${late}.`],
  ["restarts at both ends", [...reboot(0), ...reboot(1)], `${late}, before A and B restarted.`],
])("debugPlaybackOf describes a message that arrives after %s", (_, events, expected) => {
  expect(lastText(debugPlaybackOf({ title: "", trace: arrivingAfter(events), steps: [] }))).toBe(expected);
});

test("a counterexample has the same remarks in the terminal and in the player", () => {
  const trace = arrivingAfter([deliver(0), ...reboot(1)]);
  const { text } = tellWithAnomalies(trace).at(-1)!;
  expect(text).toMatch(/^Duplicate: .* sent before B restarted\.$/);
  expect(lastText(counterexamplePlaybackOf(trace, { title: "" }))).toBe(text);
});

test.each([
  ["the vote (term 1, granted)", "B receives the vote (term 1, granted) from A."],
  ["the answer that the log matches", "B receives from A the answer that the log matches."],
  ["A’s vote", "B receives A’s vote."],
  ["C’s vote", "B receives C’s vote from A."],
])("`describeTrace` mentions the sender of %s once, in the main clause", (letter, expected) => {
  expect(describeTrace(arrivingAfter([]), { letter: () => letter }).at(-1)!.text).toBe(expected);
});
