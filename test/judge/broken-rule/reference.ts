/** Lesson 02's table of rules, applied to the letter to every message of a run in which nodes answer themselves by message. */
import type { Trace } from "../../../src/engine/sim/index.ts";
import { compareBallots, sameBallot, type Ballot } from "../../../src/protocols/core/index.ts";

interface Vote {
  ballot: Ballot;
  value: string;
}

interface Message extends Vote {
  kind: string;
  accepted: Vote | null;
  result: string;
  operation: { value: string };
  /** Its sender. */
  node: number;
  to: number;
  at: number;
}

/** Every broken rule, as `"promise rule at 17"`, with the position of the message in the trace. */
export function brokenRules({ events }: Trace, servers: number): string[] {
  const sent: Message[] = [];
  const delivered: Message[] = [];
  return events.flatMap((event, at) => {
    if (event.kind === "deliver")
      delivered.push({ ...(event.message as Message), node: event.from, to: event.node, at });
    if (event.kind !== "send") return [];
    const message = { ...(event.message as Message), node: event.node, to: event.to, at };
    // The other copies of a broadcast are no second use of its ballot.
    const stepStart = events.findLastIndex(
      (one, index) => index < at && /start|deliver|timer/.test(one.kind),
    );
    const rule = ruleBrokenBy(
      message,
      sent.filter((one) => one.at < stepStart),
      delivered,
      (some) => 2 * new Set(some.map(({ node }) => node)).size > servers,
    );
    sent.push(message);
    return rule === false ? [] : `${rule} rule at ${at}`;
  });
}

function ruleBrokenBy(
  { kind, node, ballot, value, accepted, result }: Message,
  past: Message[],
  delivered: Message[],
  isQuorum: (messages: Message[]) => boolean,
): string | false {
  const all = (wanted: string, at = ballot) =>
    past.filter((one) => one.kind === wanted && sameBallot(one.ballot, at));
  const own = past.filter((one) => one.node === node && ["promise", "accepted"].includes(one.kind));
  const isTooLow = () => own.some((one) => compareBallots(one.ballot, ballot) > 0);
  const isProposed = (vote: Vote) => all("accept", vote.ballot).some((one) => one.value === vote.value);
  if (kind === "prepare") return all("prepare").length > 0 && "unique-ballot";
  if (kind === "accepted") return (isTooLow() || !isProposed({ ballot, value })) && "accept";
  if (kind === "promise") {
    const last = own.findLast((one) => one.kind === "accepted");
    // A later vote than that may have been cast just before a crash.
    const hides =
      last !== undefined && (accepted === null || compareBallots(accepted.ballot, last.ballot) < 0);
    return (isTooLow() || hides || (accepted !== null && !isProposed(accepted))) && "promise";
  }
  if (kind === "accept") {
    if (all("accept").some((one) => one.value !== value)) return "unique-ballot";
    const isAskedFor = past.some((one) => one.kind === "call" && one.operation.value === value);
    if (!isAskedFor && !past.some((one) => one.kind === "accept" && one.value === value))
      return "value-selection";
    const promises = delivered.filter(
      (one) => one.kind === "promise" && one.to === node && sameBallot(one.ballot, ballot),
    );
    const height = (one: Message) => one.accepted?.ballot ?? { round: -1, node: 0 };
    const isJustifiedBy = (top: Message) =>
      (top.accepted === null || top.accepted.value === value) &&
      isQuorum(promises.filter((one) => compareBallots(height(one), height(top)) <= 0));
    return !promises.some(isJustifiedBy) && "value-selection";
  }
  const votes = past.filter((one) => one.kind === "accepted" && one.value === result);
  const isChosen = votes.some((vote) => isQuorum(votes.filter((one) => sameBallot(one.ballot, vote.ballot))));
  return kind === "reply" && !isChosen && "learning";
}
