import { formatBallot, type NodeId, type ScriptAction } from "../../../protocols/core/index.ts";
import { formatList } from "../../../text/index.ts";
import type { V } from "./suspects.ts";

type Verb = "ask" | "timer" | "crash" | "restart";

/** A parsed line of a schedule. */
export type Step =
  | { readonly kind: Verb; readonly ward: NodeId }
  | {
      readonly kind: "deliver";
      readonly message: string;
      /** The message's ballot. It may be null if only one message of this kind is in flight between the two nodes. */
      readonly ballot: string | null;
      readonly from: NodeId;
      readonly to: NodeId;
    };

/**
 * A schedule line that cannot be parsed or played. The message is a clause, which `replay` completes to a
 * sentence.
 */
export class StepError extends Error {
  override readonly name = "StepError";
}

const nodeStepPattern = /^(ask|timer|crash|restart)\s+(.+)$/i;
const deliverPattern = /^deliver\s+([\w]+)(?:\s+(\d+[.:]\d+))?\s+from\s+(.+?)\s+to\s+(.+)$/i;

/** The message names that a schedule may use, including the phase names of *Paxos Made Simple*. */
const messages: Readonly<Record<string, string>> = {
  prepare: "prepare",
  promise: "promise",
  accept: "accept",
  accepted: "accepted",
  nack: "nack",
  "1a": "prepare",
  "1b": "promise",
  "2a": "accept",
  "2b": "accepted",
};

/** Splits a schedule into steps, dropping blank lines, comments, list markers and trailing punctuation. */
export function linesOf(schedule: string): readonly string[] {
  return schedule
    .split(/\r?\n/)
    .map((line) =>
      line
        .replace(/(#|\/\/).*$/, "")
        .replace(/^\s*(\d+[.):]\s|[-*•]\s)/, "")
        .trim()
        .replace(/[.,;]$/, ""),
    )
    .filter((line) => line !== "");
}

/** @throws StepError if the line is not a valid step. */
export function parseStep(line: string, names: readonly string[]): Step {
  const [, verb, nodeName] = nodeStepPattern.exec(line) ?? [];
  if (verb !== undefined) return { kind: verb.toLowerCase() as Verb, ward: nodeNamed(nodeName!, names) };
  const [, word, ballot = null, from, to] = deliverPattern.exec(line) ?? [];
  if (word === undefined) {
    throw new StepError(
      "expected “ask NODE”, “timer NODE”, “crash NODE”, “restart NODE” or “deliver MESSAGE from NODE to NODE”",
    );
  }
  const message = messages[word.toLowerCase()];
  if (message === undefined) {
    throw new StepError(`unknown message “${word}”; expected prepare, promise, accept, accepted or nack`);
  }
  // Stored schedules from earlier releases write ballots as 2.0 instead of 2:0.
  return {
    kind: "deliver",
    message,
    ballot: ballot?.replace(".", ":") ?? null,
    from: nodeNamed(from!, names),
    to: nodeNamed(to!, names),
  };
}

/** Finds a node by its name or a prefix of it, ignoring case and a leading "the". */
function nodeNamed(text: string, names: readonly string[]): NodeId {
  const normalise = (name: string): string => name.toLowerCase().replace(/^the\s+/, "");
  const node = names.findIndex((name) => normalise(name).startsWith(normalise(text)));
  if (node !== -1) return node;
  // Schedules written for release 0.4.0 call the learner "the clerk".
  if ("clerk".startsWith(normalise(text))) return nodeNamed("the learner", names);
  throw new StepError(`unknown node “${text}”; expected ${formatList(names, "or")}`);
}

/**
 * Formats an action as a schedule line. A message's ballot is omitted if `others` holds exactly one delivery with the same kind,
 * sender and recipient.
 */
export function formatStep(
  action: ScriptAction<V>,
  names: readonly string[],
  others: readonly ScriptAction<V>[] = [],
): string {
  switch (action.kind) {
    case "request":
      return `ask ${names[action.node]}`;
    case "timer":
    case "crash":
    case "restart":
      return `${action.kind} ${names[action.node]}`;
    case "deliver":
    case "duplicate":
    case "drop": {
      const { from, to, message } = action;
      const isUnique =
        others.filter(
          (other) =>
            other.kind === "deliver" &&
            other.from === from &&
            other.to === to &&
            other.message.kind === message.kind,
        ).length === 1;
      const ballot = isUnique ? "" : ` ${formatBallot(message.ballot)}`;
      return `deliver ${message.kind}${ballot} from ${names[from]} to ${names[to]}`;
    }
  }
}
