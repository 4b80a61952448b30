// The browser loads this module too, so do not import Node's modules here.
import { isPass, Misbehaviour, type AnyPort, type Subject, type Verdict } from "../core/index.ts";
import type { Scores } from "../../figures/index.ts";
import type { ServerFactory } from "../../tools/projects/index.ts";
import type { Measured } from "../scores/index.ts";

/** What a local check adds to an exercise in order to compute scores. The grader uses neither. */
export interface Scoring {
  /** The exercise's port with one more question, which takes the measurements beside the solution. */
  readonly port: AnyPort;
  /** Measures a solution that has passed. If that fails, a remark says why, and the points stay as they are. */
  readonly score: (
    verdict: Verdict,
    subject: Subject,
  ) => { readonly verdict: Verdict; readonly scores?: Scores };
}

/** Only the replicated store has scores, because the course has other implementations of it to compare with. */
export async function scoringOf(slug: string, port: AnyPort): Promise<Scoring> {
  if (slug !== "replicated-store") return { port, score: (verdict) => ({ verdict }) };
  const { measure, scoresOf } = await import("../scores/index.ts");
  const calls = {
    ...port.calls,
    measure: ({ server }: { readonly server: ServerFactory }) => measure(server),
  };
  return {
    port: { ...port, calls },
    score(verdict, subject) {
      if (!isPass(verdict)) return { verdict };
      const measured = measuredBy(subject);
      if (!("problem" in measured)) return { verdict, scores: scoresOf(measured) };
      const remark = `There are no scores, because the store failed while it was being measured. ${measured.problem}`;
      return { verdict: { ...verdict, remarks: [...(verdict.remarks ?? []), remark] } };
    },
  };
}

function measuredBy(subject: Subject): Measured {
  try {
    return subject.ask({ call: "measure", args: [] }) as unknown as Measured;
  } catch (error) {
    if (error instanceof Misbehaviour) return { problem: error.message };
    throw error;
  }
}
