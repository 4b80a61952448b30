import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Graders } from "../../src/grader/index.ts";
import type { Verdict } from "../../src/judge/core/index.ts";
import type { CheckLine } from "../../src/lab/host/exercises.ts";
import { checkFile } from "../../src/judge/study/check-exercise.ts";
import { known, TestServer } from "../lab/server/server-for-tests.ts";

/** A file that somebody hands in. */
export interface HandedIn {
  readonly exercise: string;
  readonly name: string;
  readonly text: string;
}

/** What somebody is told of a file: the same, whoever judges it. */
export interface VerdictSummary {
  readonly points: number;
  /** What is wrong, each sentence once. In the order of the alphabet: the page begins with the cause. */
  readonly sentences: readonly string[];
}

export const summariseVerdict = ({ points, cases, disqualified }: Verdict): VerdictSummary => {
  if (disqualified !== null) return { points, sentences: [disqualified.sentence] };
  const sentences = cases.flatMap(({ outcome }) => {
    if (outcome.kind === "failed") return [outcome.finding.sentence];
    return outcome.kind === "misbehaved" ? [outcome.fault.sentence] : [];
  });
  return { points, sentences: [...new Set(sentences)].sort() };
};

export const notJudged = (sentence: string): VerdictSummary => ({ points: 0, sentences: [sentence] });

/** Each way in which a file gets its verdict on this machine: `paxoslab check`, the lab's page, and `paxoslab grade`. */
export interface Judges {
  readonly check: (one: HandedIn) => Promise<VerdictSummary>;
  readonly page: (one: HandedIn) => Promise<VerdictSummary>;
  readonly grade: (one: HandedIn) => Promise<VerdictSummary>;
  readonly close: () => Promise<void>;
}

const seed = 1;

export async function judges(): Promise<Judges> {
  const folder = mkdtempSync(join(tmpdir(), "paxoslab-judges-"));
  const server = await new TestServer().start();
  const graders = new Graders({ isolation: { kind: "bubblewrap" }, jobs: 2 });
  let written = 0;
  return {
    async check({ exercise, text }) {
      const place = join(folder, String(written++));
      mkdirSync(place);
      const file = join(place, `${exercise}.ts`);
      writeFileSync(file, text);
      const checked = await checkFile(exercise, file, { seed });
      return checked.kind === "judged" ? summariseVerdict(checked.verdict) : notJudged(checked.sentence);
    },
    async page({ exercise, text }) {
      const url = `/lab/api/exercises/${exercise}`;
      const before = await server.app.inject({ url: `${url}/solution`, headers: known });
      const payload = { text, revision: before.json<{ revision: string | null }>().revision };
      await server.app.inject({ method: "PUT", url: `${url}/solution`, headers: known, payload });
      const { body } = await server.app.inject({ method: "POST", url: `${url}/check`, headers: known });
      const last = JSON.parse(body.trim().split("\n").at(-1)!) as CheckLine;
      if (last.kind !== "end") throw new Error(`The page's last line is ${JSON.stringify(last)}.`);
      const { report } = last;
      if (report.kind === "not judged") return notJudged(report.sentence);
      const refused = report.remarks.find((remark) => remark.startsWith("No points: "));
      if (refused !== undefined) return notJudged(refused.slice("No points: ".length));
      const sentences = report.cases.flatMap(({ outcome, sentence }) =>
        outcome === "failed" && sentence !== null ? [sentence] : [],
      );
      return { points: report.points, sentences: [...new Set(sentences)].sort() };
    },
    async grade({ exercise, text }) {
      return summariseVerdict((await graders.grade({ exercise, text, seed })).verdict);
    },
    async close() {
      await graders.close();
      await server.close();
      rmSync(folder, { recursive: true });
    },
  };
}
