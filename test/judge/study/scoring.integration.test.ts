import { expect, it, vi } from "vitest";
import { displayOf, type MimeBundle } from "../../../src/figures/index.ts";
import { anyPort, inProcess, loadExercise, type Verdict } from "../../../src/judge/core/index.ts";
import { withFinale } from "../../../src/judge/study/finale.ts";
import { checkedText, displayed } from "../../../src/judge/study/notebook-check.ts";
import { scoringOf } from "../../../src/judge/study/scoring.ts";
import type { Checked } from "../../../src/judge/study/solution-runner.ts";
import { referenceText, serverIn } from "../../tools/projects/solutions/index.ts";

const slug = "replicated-store";
const exercise = await loadExercise(slug);
const { port, score } = await scoringOf(slug, anyPort(exercise.port));

/** Scores a solution as if the stages, which take seconds to run, had given it these points. */
function checkedWith(points: number, text: string, path: string | null): Checked {
  const verdict: Verdict = {
    exercise: slug,
    seed: 1,
    points,
    of: 20,
    cases: [],
    disqualified: null,
    behavesLike: null,
    questions: 0,
  };
  const scored = score(verdict, inProcess(port, { server: serverIn(text) }));
  return withFinale<Checked>(
    { slug, file: `${slug}.ts`, printed: "", kind: "judged", ...scored },
    slug,
    path,
  );
}

const passed = checkedWith(20, referenceText(slug), "my work/replicated-store.ts");

it("the report of a passed project ends with its scores and the cluster command", () => {
  expect(checkedText(passed).replace(/.*(?=Scores)/s, "")).toMatchInlineSnapshot(`
    "Scores (lower is better)
    Measure                             Your store  Multi-Paxos  Raft
    ──────────────────────────────────  ──────────  ───────────  ────
    Server messages per operation              4.4          7.2   9.3
    Disk writes per operation                  3.2          3.1   3.1
    Latency (ms)                               8.0         11.6  12.0
    Messages per second when idle               40           80    80
    Recovery from the worst crash (ms)         308          273   264

    As the finale, run the same file as real processes, and see whether it survives kill -9: \`npx paxoslab cluster run "my work/replicated-store.ts"\`"
  `);
});

it("a project's scores are shown as a Plotly chart in a notebook", ({ onTestFinished }) => {
  const outputs: MimeBundle[] = [];
  vi.stubGlobal(Symbol.for("paxoslab.publish"), ({ data }: { data: MimeBundle }) => outputs.push(data));
  onTestFinished(() => void vi.unstubAllGlobals());
  const result = displayOf(displayed(passed))!();
  expect(outputs).toMatchObject([{ "application/vnd.plotly.v1+json": { data: { length: 5 } } }]);
  expect(result["text/html"]).toContain("<code>npx paxoslab cluster run");
});

it("a project's report has no scores or finale until every stage passes", () => {
  expect(checkedText(checkedWith(17, referenceText(slug), null))).not.toMatch(/Scores|finale/);
});

it("a project keeps its points if scoring fails, and on the site its finale asks for a clone", () => {
  expect(checkedWith(20, "export const server = () => null;", null)).toMatchObject({
    verdict: { points: 20, remarks: [expect.stringMatching(/There are no scores.*must return a protocol/)] },
    finale: expect.stringContaining("needs a clone"),
  });
});

it("scoring adds the `measure` call to its own port, not to the grader's", () => {
  expect(Object.keys(port.calls)).toEqual([...Object.keys(exercise.port.calls), "measure"]);
});
