/** The page's access to the checker. The cards' verdicts are recorded, so that they begin at once. Anything else needs a worker. */
import {
  isTableOf,
  tableOf,
  type Attack,
  type Question,
  type Repair,
  type RuleQuestion,
  type Table,
  type Tabulated,
  type Verdict,
} from "../../../course/repair/index.ts";
import { sameData } from "../../../protocols/core/index.ts";
import type { LineTask } from "../in-browser/line.ts";
import { startWorker } from "../in-browser/start-worker.ts";
// test/lab/client/repair/recorded.slow.test.ts writes this file, and fails if it is out of date.
import recordedJson from "./recorded.json";

interface Recorded {
  readonly cards: readonly { readonly table: Table; readonly verdict: Verdict }[];
}

/** By level, and then by the number of earlier rules. */
const recorded = recordedJson as unknown as Readonly<Record<string, readonly Recorded[]>>;

export const tablesOfCards = (level: number, round: number): readonly Table[] =>
  recorded[level]![round]!.cards.map(({ table }) => table);

/** The recorded answer, which applies only if all earlier rules have the tables of our own. */
export function recordedAnswer({ level, tables }: Question, repairs: readonly Repair[]): Verdict | undefined {
  const earlier = tables.slice(0, -1);
  if (!earlier.every((table, index) => table === tableOf(repairs[index]!.rule, repairs[index]!.rule.correct)))
    return undefined;
  return recorded[level]![earlier.length]!.cards.find(({ table }) => table === tables.at(-1))?.verdict;
}

/** Whether the script's words are about this run. After an unusual earlier rule, the checker may have found another. */
export const isScripted = (level: number, round: number, { taps }: Attack): boolean =>
  recorded[level]![round]!.cards.some(({ verdict }) => "taps" in verdict && sameData(verdict.taps, taps));

/** Sends a task to a new worker, and terminates the worker once it has answered, has failed, or is no longer wanted. */
async function ask<Answer>(
  role: "line" | "attacker",
  task: unknown,
  signal: AbortSignal,
  onStart?: () => void,
) {
  signal.throwIfAborted();
  const worker = startWorker(role);
  try {
    return await new Promise<Answer>((resolve, reject) => {
      signal.addEventListener("abort", () => reject(signal.reason as Error));
      worker.onmessage = ({ data }: MessageEvent<Answer | "started">) =>
        data === "started" ? onStart?.() : resolve(data);
      worker.onerror = (event) => {
        event.preventDefault();
        reject(new Error(event.message || "It could not be loaded. Check your connection."));
      };
      worker.postMessage(task);
    });
  } finally {
    worker.terminate();
  }
}

export const search = async (question: Question, signal: AbortSignal): Promise<Verdict> =>
  ask("attacker", question, signal);

/** How long a line may take for all of its inputs together. Loading the worker does not count. */
const maxLineMs = 1_000;

export async function tabulateLine(
  { rule }: RuleQuestion,
  line: string,
  signal: AbortSignal,
): Promise<Tabulated> {
  const { name, parameters, inputs, results } = rule;
  const task: LineTask = { signature: { name, parameters, inputs, results }, line };
  const overdue = new AbortController();
  const stop = (): void => overdue.abort();
  signal.addEventListener("abort", stop);
  try {
    const answer = await ask<unknown>("line", task, overdue.signal, () => setTimeout(stop, maxLineMs));
    // The line itself can post any message from its worker.
    const { table, mistake } = Object(answer) as Readonly<Record<string, unknown>>;
    if (isTableOf(rule, table)) return { table };
    return { mistake: typeof mistake === "string" ? mistake : "A rule must not send messages." };
  } catch (error) {
    if (signal.aborted || !overdue.signal.aborted) throw error;
    return {
      mistake: "Your line gave no answer within a second, so it was stopped. Is there an endless loop?",
    };
  }
}
