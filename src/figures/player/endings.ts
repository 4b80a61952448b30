import { formatDuration, sameData, type Phrasebook, type ProtocolTypes } from "../../protocols/core/index.ts";
import { describeViolation, type Decided, type Run } from "../../engine/sim/index.ts";
import { defaultLabels, abbreviateList, nameIn, valueIn } from "../words.ts";
import type { Ending } from "../playback/data.ts";
import { capitalise, formatList } from "../../text/index.ts";

/**
 * Summarises the outcome of a run.
 *
 * @param baseline - The run in which every node follows the protocol, used to report what the learner's choice cost.
 */
export function endingOf<V extends ProtocolTypes>(run: Run<V>, phrases: object, baseline?: Run<V>): Ending {
  const { decisions, trace, explanation } = run;
  const problem = describeViolation(run);
  if (problem !== null) return { verdict: "broken", text: asSentence(problem) };
  const log = endingOfLog(run, baseline?.decisions ?? decisions);
  if (log !== null) return log;
  const [first] = decisions;
  if (first === undefined) {
    return { verdict: "undecided", text: explanation?.text ?? "No node has decided." };
  }
  // The same value may be decided in several ballots.
  const what = (decision: V["decision"]): unknown => valueIn(decision) ?? decision;
  const isOne = decisions.every(({ decision }) => sameData(what(decision), what(first.decision)));
  const text = isOne
    ? oneDecision(decisions, trace.names, phrases)
    : severalDecisions(decisions, trace.names, phrases);
  // Time the first decision if all decide one value, and the last decision otherwise.
  const index = isOne ? 0 : -1;
  const [time, before] = [decisions.at(index)!.at, baseline?.decisions.at(index)?.at];
  const isLater = before !== undefined && time > before * 1.1;
  const cost = isLater
    ? ` It took ${formatDuration(time)}, whereas following the protocol takes ${formatDuration(before)}.`
    : "";
  return { verdict: "good", text: `${asSentence(text)}${cost}`, ...(isLater && { isSlow: true as const }) };
}

/** Summarises a replicated log by whether and when its clients got responses. Null if no responses are expected. */
function endingOfLog<V extends ProtocolTypes>(
  { decisions, trace }: Run<V>,
  baseline: readonly Decided<V>[],
): Ending | null {
  const [answers, expected] = [responsesIn(decisions), responsesIn(baseline)];
  const missing = expected.find(({ client }) => answers.every((answer) => answer.client !== client));
  if (missing !== undefined)
    return { verdict: "undecided", text: `Client ${missing.client} never gets a response.` };
  const [last, before] = [answers.at(-1), expected.at(-1)];
  if (last === undefined || before === undefined) return null;
  const waiting = trace.events
    .flatMap((event) => (event.kind === "request" ? (clientOf(event.request) ?? []) : []))
    .find((client) => answers.every((answer) => answer.client !== client));
  const isAll = answers.length > 1 && waiting === undefined;
  const subject = isAll
    ? "Every client gets a response, the last one"
    : `Client ${last.client} gets its response`;
  const isLater = last.at > before.at * 1.02;
  const cost = isLater ? `, compared with ${formatDuration(before.at)} when following the protocol` : "";
  const text = `${subject} after ${formatDuration(last.at)}${cost}.${waiting === undefined ? "" : ` Client ${waiting} is still waiting.`}`;
  return { verdict: "good", text, ...(isLater && { isSlow: true as const }) };
}

/** The responses to clients' commands and reads, which all replicated logs report as `decide` effects. */
const responsesIn = <V extends ProtocolTypes>(decisions: readonly Decided<V>[]) =>
  decisions.flatMap(({ at, decision }) => {
    const [{ kind }, client] = [Object(decision) as { readonly kind?: unknown }, clientOf(decision)];
    return (kind === "answered" || kind === "read") && client !== undefined ? [{ at, client }] : [];
  });

function clientOf(data: unknown): number | undefined {
  const { client } = Object(data) as { readonly client?: unknown };
  return typeof client === "number" ? client : undefined;
}

/** Describes a unanimous outcome: `All 3 decide: drains.` */
function oneDecision<V extends ProtocolTypes>(
  decisions: readonly Decided<V>[],
  names: readonly string[],
  phrases: object,
): string {
  const subject = [...new Set(decisions.map(({ node }) => nameIn(names)(node)))];
  const { decision } = decisions[0]!;
  // A decision with an `outcome` field, such as an abort, may mention a value that was not chosen.
  const choosesValue = !(typeof decision === "object" && decision !== null && "outcome" in decision);
  const value = choosesValue ? valueIn(decision) : undefined;
  if (value !== undefined) {
    const list =
      subject.length === names.length && subject.length > 1 ? `All ${subject.length}` : listOf(subject);
    return `${list} ${subject.length === 1 ? "decides" : "decide"}: ${value}.`;
  }
  const others =
    subject.length === 1
      ? ""
      : `, and so ${subject.length === 2 ? "does" : "do"} ${listOf(subject.slice(1))}`;
  return `${subject[0]} ${describeDecision(decision, names, phrases)}${others}.`;
}

/** Describes a decision in full, unlike a diagram's label, which is truncated. */
function describeDecision(decision: unknown, names: readonly string[], phrases: object): string {
  const describe = (phrases as Partial<Phrasebook<ProtocolTypes>>).decision ?? defaultLabels.decision;
  return describe(decision, nameIn(names));
}

const listOf = (names: readonly string[]): string =>
  names.length > 4 ? abbreviateList(names, 4) : formatList(names);

/** Lists up to three decisions: `Bandra answers its client: paid; Kurla answers its client: refused.` */
function severalDecisions<V extends ProtocolTypes>(
  decisions: readonly Decided<V>[],
  names: readonly string[],
  phrases: object,
): string {
  const descriptions = decisions.map(
    ({ node, decision }) => `${nameIn(names)(node)} ${describeDecision(decision, names, phrases)}`,
  );
  return descriptions.length > 3
    ? `No two nodes disagree. In the end, ${descriptions.at(-1)}.`
    : `${descriptions.join("; ")}.`;
}

const asSentence = (text: string): string => `${capitalise(text)}${/[.!?]$/.test(text) ? "" : "."}`;
