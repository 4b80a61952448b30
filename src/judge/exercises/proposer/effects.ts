/** Reads and describes the effects of one step of a proposer. */
import { sameData, type NodeId } from "../../../protocols/core/index.ts";
import type { Message, ProposerTransition } from "../../../protocols/single-decree/index.ts";
import { ballotText, proposalText } from "../../core/labels.ts";
import { acceptorsText } from "./quorums.ts";

export type Effects = ProposerTransition<string>["effects"];
type Sent = Extract<Effects[number], { kind: "send" }>;
type TimerEffect = Extract<Effects[number], { kind: "set-timer" | "cancel-timer" }>;

export const sentIn = (effects: Effects): readonly Sent[] => effects.filter((one) => one.kind === "send");

/** Of several effects on the timer, the last one counts. */
export const timerIn = (effects: Effects): TimerEffect | undefined =>
  effects.findLast((one) => one.kind === "set-timer" || one.kind === "cancel-timer");

export const sentText = ({ to, message }: Sent): string =>
  `sends \`${message.kind}\` for ${"value" in message ? proposalText(message) : ballotText(message.ballot)} to node ${to}`;

export function timerText(effects: Effects): string {
  const timer = timerIn(effects);
  if (timer === undefined) return "leaves its timer as it is";
  return timer.kind === "cancel-timer"
    ? "cancels its timer"
    : `sets its timer to between ${timer.after.min} and ${timer.after.max} µs`;
}

/** How these messages differ from one message to each acceptor, or null. Their order and duplicates do not matter. */
export function broadcastProblem(
  sent: readonly Sent[],
  message: Message<string>,
  acceptors: readonly NodeId[],
): string | null {
  const stray = sent.find((one) => !acceptors.includes(one.to) || !sameData(one.message, message));
  if (stray !== undefined) return sentText(stray);
  const missed = acceptors.filter((node) => sent.every(({ to }) => to !== node));
  return missed.length === 0 ? null : `sends no ${message.kind} to ${acceptorsText(missed)}`;
}
