/** The messages that a sheet reads if the protocol does not say how it is drawn. */
import type { Message } from "../../protocols/single-decree/index.ts";
import { isRecord } from "../../text/index.ts";
import { formatValue, isBallot, kindOf } from "../words.ts";

const kinds = ["prepare", "promise", "accept", "accepted"] as const;
export type PaxosKind = (typeof kinds)[number];

export const isPaxosKind = (kind: string): kind is PaxosKind => (kinds as readonly string[]).includes(kind);

/** An error that says what a sheet can read, and how to supply it. */
export function unreadable(problem: string): RangeError {
  return new RangeError(
    [
      `voteSheet: ${problem}`,
      "A sheet draws a single decision, whose messages are prepare { ballot }, promise { ballot, accepted: { ballot, value } or null }, " +
        "accept { ballot, value } and accepted { ballot, value }. If yours have other names, translate each of the four:",
      "  voteSheet(trace, { translate: (m) => {",
      '    if (m.kind === "p1a") return { kind: "prepare", ballot: m.round };',
      "    // …and so on. Return undefined for a message that is none of them.",
      "  } })",
    ].join("\n"),
  );
}

/**
 * A message with the same name but other fields would give a sheet that looks right and is not.
 *
 * @param original the message as it was sent, which differs if it has been translated.
 */
export function requirePaxos(message: unknown, original: unknown): Message<unknown> {
  const isTranslated = message !== original;
  const problem = problemWith(message as Fields, isTranslated);
  if (problem === undefined) return message as Message<unknown>;
  const subject = isTranslated ? `its translation to ${kindOf(message)}` : "it";
  throw unreadable(`cannot read the message ${formatValue(original, 120)}, because ${subject} ${problem}.`);
}

type Fields = Readonly<Record<string, unknown>>;

function problemWith(message: Fields, isTranslated: boolean): string | undefined {
  const inBallot = ({ ballot }: Fields, prefix: string): string | undefined => {
    if (ballot === undefined) return `has no field "${prefix}ballot"`;
    if (typeof ballot === "number" || isBallot(ballot)) return undefined;
    return `has a field "${prefix}ballot" that is neither a number nor { round, node }`;
  };
  const inProposal = (proposal: Fields, prefix: string): string | undefined => {
    // A translation that reads a misspelt field yields undefined.
    const hasValue = isTranslated ? proposal["value"] !== undefined : "value" in proposal;
    return inBallot(proposal, prefix) ?? (hasValue ? undefined : `has no field "${prefix}value"`);
  };
  const inReport = (accepted: unknown): string | undefined => {
    if (accepted === undefined) return 'has no field "accepted"';
    if (accepted === null) return undefined;
    return isRecord(accepted)
      ? inProposal(accepted, "accepted.")
      : 'has a field "accepted" that is neither { ballot, value } nor null';
  };
  if ("slot" in message) return 'has a field "slot", so it belongs to a log';
  if (message["kind"] === "prepare") return inBallot(message, "");
  if (message["kind"] === "promise") return inBallot(message, "") ?? inReport(message["accepted"]);
  return inProposal(message, "");
}
