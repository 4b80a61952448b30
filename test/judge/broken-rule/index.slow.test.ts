import { describe, expect, test } from "vitest";
import { firstBrokenRule } from "../../../src/judge/broken-rule/index.ts";
import {
  loadExercise,
  runOf,
  verdictHtml,
  verdictText,
  type Verdict,
} from "../../../src/judge/core/index.ts";
import { paxosServer, systemsOf } from "../../../src/tools/projects/index.ts";
import { recordSchedule } from "../../../src/engine/rounds/index.ts";
import { nodes } from "../../../src/protocols/core/index.ts";
import { plantedBugs } from "../../tools/projects/planted/index.ts";
import { referenceText, serverIn, solutionText, type Server } from "../../tools/projects/solutions/index.ts";
import { judgedText } from "../core/from-text.ts";
import { brokenRules } from "./reference.ts";
import { adversarySchedules, answeringItself, bugs } from "./servers.ts";

/** The position of an event stands for the number of its step. */
function randomRuns(server: Server, count: number) {
  const systemFor = systemsOf(paxosServer.service, server);
  const schedules = adversarySchedules();
  return nodes(count).map((index) => {
    const schedule = schedules.next().value;
    const { trace, problem, taken } = recordSchedule(systemFor(schedule), schedule);
    const found = firstBrokenRule({
      trace,
      acceptors: nodes(schedule.servers),
      stepOf: (event) => event,
      steps: taken,
    });
    const broken = typeof found === "string" ? undefined : found.broken;
    return {
      index,
      trace,
      servers: schedule.servers,
      broken,
      isUnsafe: problem?.kind === "not linearizable",
    };
  });
}

test.each([
  ...["class-paxos", "plain-paxos", "learning-paxos", "two-phase-paxos", "fast-ballot-paxos"].map((name) => [
    name,
    solutionText(name),
  ]),
  ["the reference, which has a fast ballot", referenceText("paxos-server")],
  ["a server that sends itself no message", answeringItself(".*")],
  ["a server that sends itself only requests", answeringItself("promise|accepted")],
])("no step of a correct server is accused: %s", (_, text) => {
  const accused = randomRuns(serverIn(text), 120).filter(({ broken }) => broken !== undefined);
  expect(accused.map(({ index, broken }) => `run ${index}: ${broken!.sentence}`)).toEqual([]);
});

test.each(bugs)(
  "in random runs of a server that $name, every accusation is true and every violation gets one",
  ({ server }) => {
    const runs = randomRuns(server, 120);
    for (const { index, trace, servers, broken, isUnsafe } of runs) {
      if (isUnsafe) expect(broken, `run ${index}`).toBeDefined();
      if (broken)
        expect(brokenRules(trace, servers), `run ${index}`).toContain(`${broken.rule} at ${broken.step}`);
    }
    expect(runs.some(({ broken }) => broken)).toBe(true);
  },
);

const failure = ({ cases }: Verdict) => cases.find(({ outcome }) => runOf(outcome) !== null)!;
const ownCheck = { seed: 1, capturePrinted: <T>(_: string[], work: () => T) => work() };

describe("the report on a project", { timeout: 120_000 }, () => {
  test.each(bugs)("names the rule that is broken by a server that $name", async ({ text, says, hint }) => {
    const exercise = await loadExercise("paxos-server");
    const verdict = await judgedText(exercise, text, ownCheck);
    const { breach: broken, playback } = runOf(failure(verdict).outcome)!;

    expect(broken!.sentence).toMatch(says);
    expect(failure(verdict).hint).toBe(hint);
    const { lane } = playback!.situations[broken!.step - 1]!.moves[0]!;
    expect(broken!.sentence).toContain(`: server ${lane} `);
    expect(verdictText(verdict)).toMatch(
      new RegExp(` ${broken!.step}\\. .*\\n +✗ This step breaks the ${broken!.rule}`),
    );

    const graded = await judgedText(exercise, text);
    expect(verdictText(graded)).toBe(verdictText(verdict));
    expect(verdictHtml(graded)).toContain('<img alt="');
    expect((await judgedText(exercise, text, { seed: 1, isScoreOnly: true })).points).toBe(verdict.points);
  });

  test.each([
    ["kv-server", "replies, then persists"],
    ["paxos-server", "takes a majority for a fast quorum"],
  ])("marks only the failing reply where no rule can be read: %s, which %s", async (slug, name) => {
    const { text } = plantedBugs.find((bug) => bug.project === slug && bug.name === name)!;
    const verdict = await judgedText(await loadExercise(slug), text, ownCheck);
    const { breach: broken, playback } = runOf(failure(verdict).outcome)!;

    expect(broken).toBeUndefined();
    expect(verdictText(verdict).includes("cannot name a broken rule, because")).toBe(slug === "paxos-server");
    const { label, step } = playback!.debug!.cause!;
    expect(label).toBe("failing reply");
    expect(playback!.situations[step - 1]!.moves[0]!.text).toMatch(/sends .*“reply”/);
  });
});
