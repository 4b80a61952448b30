import { expect, test } from "vitest";
import {
  anyPort,
  inProcess,
  judge,
  loadExercise,
  Misbehaviour,
  type Subject,
  runOf,
  verdictText,
} from "../../../src/course/judge/index.ts";
import { inTurn } from "../../turns.ts";
import { plantedBugs } from "../projects/planted/index.ts";
import { judgedText } from "./from-text.ts";

test.each(
  inTurn([
    [
      "kv-server",
      "executes a delayed copy of an earlier call",
      "repeat matters",
      /^Duplicate: server 0 receives “call”/,
    ],
    ["kv-server", "replies, then persists", "restart matters", /^Server 0 restarts/],
    ["kv-server", "takes an empty value for a missing key", "failing reply", /^Server 0 receives .*"get"/],
    [
      "paxos-server",
      "reference: counts a duplicated promise as a second acceptor",
      "repeat matters",
      /receives “promise”/,
    ],
    // This run has repeated messages too, but the experiments clear them.
    [
      "paxos-server",
      "plain-paxos: leaves the proposer's id out of its ballots",
      "failing reply",
      /sends .*“reply”/,
    ],
  ]),
)(
  "a student's check of %s (%s) marks “%s”, and agrees with the grader",
  async (slug, name, label, sentence) => {
    const exercise = await loadExercise(slug);
    const { text } = plantedBugs.find((bug) => bug.project === slug && bug.name === name)!;
    const own = await judgedText(exercise, text, { seed: 1, capturePrinted: (_, work) => work() });
    const { debug, situations } = own.cases.flatMap(({ outcome }) => runOf(outcome)?.playback ?? [])[0]!;
    expect(debug!.cause!.label).toBe(label);
    expect(situations[debug!.cause!.step - 1]!.moves[0]!.text).toMatch(sentence);

    const graded = await judgedText(exercise, text);
    expect(verdictText(own)).toBe(verdictText(graded));
    expect(JSON.stringify(graded)).not.toContain('"cause"');
  },
);

test("a solution that times out only in an experiment keeps its verdict", async () => {
  const exercise = await loadExercise("kv-server");
  const { server } = plantedBugs.find(({ name }) => name === "executes a retry again")!;
  const subject = inProcess(anyPort(exercise.port), { server });
  // Output is captured first for the recording, and then for the experiments.
  let captures = 0;
  let stalls = 0;
  const stalling: Subject = {
    ...subject,
    ask(question) {
      if (captures === 2 && stalls++ === 0) throw new Misbehaviour("takes too long", "No answer.");
      return subject.ask(question);
    },
  };
  const verdict = judge(exercise, stalling, {
    seed: 1,
    capturePrinted(_, work) {
      captures++;
      return work();
    },
  });
  expect(verdictText(verdict)).toBe(verdictText(judge(exercise, subject, { seed: 1 })));
  expect(runOf(verdict.cases[1]!.outcome)!.playback!.debug!.cause!.label).toBe("failing reply");
});
