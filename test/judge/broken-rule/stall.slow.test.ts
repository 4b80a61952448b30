import { describe, expect, test } from "vitest";
import { diagnoseStall } from "../../../src/judge/broken-rule/stall/index.ts";
import {
  loadExercise,
  runOf,
  verdictHtml,
  verdictText,
  type Finding,
} from "../../../src/judge/core/index.ts";
import { recordSchedule, type Period } from "../../../src/engine/rounds/index.ts";
import type { Trace } from "../../../src/engine/sim/index.ts";
import { milliseconds, nodes } from "../../../src/protocols/core/index.ts";
import {
  paxosServer,
  readSchedule,
  replay,
  systemsOf,
  type Schedule,
} from "../../../src/tools/projects/index.ts";
import {
  correctSolutions,
  serverIn,
  solutionText,
  type Server,
} from "../../tools/projects/solutions/index.ts";
import { variantsOfReferences } from "../../tools/projects/variants.ts";
import { judgedText } from "../core/from-text.ts";
import { adversarySchedules, answeringItself } from "./servers.ts";
import { claimIn, omissions } from "./stall-reference.ts";
import { stuckBugs } from "./stuck-servers.ts";

function schedules(random: number): readonly Schedule[] {
  const drawn = adversarySchedules();
  const scenarios = paxosServer.stages.slice(0, 4).flatMap((stage) => stage.scenarios);
  return [...nodes(random).map(() => drawn.next().value), ...scenarios];
}

/** The position of an event stands for the number of its step. */
const failedRun = (trace: Trace, { servers }: Schedule) => ({
  trace,
  acceptors: nodes(servers),
  stepOf: (event: number) => event,
});

/** Has the reference confirm the accusations in the first few of these runs that stall, and returns their number. */
function confirmedIn(server: Server, runs: readonly Schedule[]): number {
  let confirmed = 0;
  for (const [index, schedule] of runs.entries()) {
    const run = confirmed < 6 ? replay(paxosServer, server, schedule)?.record() : undefined;
    if (run?.stall === undefined) continue;
    const { broken } =
      diagnoseStall({ ...failedRun(run.trace, schedule), steps: run.steps }, run.stall) ?? {};
    if (!broken?.marks![0]!.isFault) continue;
    expect(
      omissions(run.trace, schedule.servers, run.stall, broken.step),
      `run ${index}: ${broken.sentence}`,
    ).toContain(claimIn(broken.sentence));
    confirmed++;
  }
  return confirmed;
}

const slow = solutionText("class-paxos")
  .replace("milliseconds(50)", "milliseconds(1300)")
  .replace("milliseconds(150)", "milliseconds(1900)");

test.each([
  ...[...correctSolutions, ...variantsOfReferences].filter(({ project }) => project === "paxos-server"),
  { name: "a server that sends itself no message", server: serverIn(answeringItself(".*")) },
  {
    name: "a server that sends itself only requests",
    server: serverIn(answeringItself("promise|accepted")),
  },
  { name: "a server that retries after more than a second", server: serverIn(slow) },
])(
  "no step is accused in a run that is cut short, or whose network stays bad: $name",
  { timeout: 120_000 },
  ({ server }) => {
    const systemFor = systemsOf(paxosServer.service, server);
    const cuts: readonly Partial<Period>[] = [
      ...[3, 9, 120, 1200].map((time) => ({ deadline: milliseconds(time) })),
      ...[0.6, 0.85].map((loss) => ({ deadline: milliseconds(1800), loss, duplication: 0.2 })),
    ];
    const diagnoses = schedules(10).flatMap((whole) =>
      cuts.flatMap((cut) => {
        const rounds = whole.rounds.map((round) =>
          round.kind === "period" && round.deadline ? { ...round, ...cut } : round,
        );
        const schedule = { ...whole, rounds };
        const { trace, problem, taken } = recordSchedule(systemFor(schedule), schedule);
        if (problem?.kind !== "unanswered") return [];
        const {
          call: { client },
          period: { down = [], cutOff = [] },
          faultsEnd,
        } = problem;
        const calledAt = trace.events.findLastIndex((one) => one.kind === "request" && one.node === client);
        const connected = nodes(schedule.servers).filter((node) => ![...down, ...cutOff].includes(node));
        return (
          diagnoseStall(
            { ...failedRun(trace, schedule), steps: taken },
            { client, since: Math.max(calledAt, faultsEnd), connected },
          ) ?? []
        );
      }),
    );

    expect(
      diagnoses.filter(({ broken }) => broken.marks![0]!.isFault).map(({ broken }) => broken.sentence),
    ).toEqual([]);
    expect(diagnoses.length).toBeGreaterThan(10);
  },
);

describe("the report on an unanswered call", { timeout: 120_000 }, () => {
  const ownCheck = { seed: 1, capturePrinted: <T>(_: string[], work: () => T) => work() };
  const verdictOn = async (text: string, options: Parameters<typeof judgedText>[2]) =>
    judgedText(await loadExercise("paxos-server"), text, options);

  test.each(stuckBugs)(
    "marks the step that goes wrong, as the reference confirms, in $name",
    async ({ text, server, at, says }) => {
      const verdict = await verdictOn(text, ownCheck);
      const failed = verdict.cases.find(({ outcome }) => runOf(outcome) !== null)!;
      const { breach, playback } = runOf(failed.outcome)!;
      const { hears, kind } = playback!.situations[breach!.step - 1]!.moves[0]!;
      const { isFault } = breach!.marks![0]!;

      expect(breach!.sentence).toMatch(says);
      expect((isFault ? "" : "!") + (hears ? playback!.letters[hears.letter]!.text : kind)).toBe(at);
      expect(failed.why).toContain("stall");
      const report = verdictText(verdict);
      expect(report).toMatch(new RegExp(` ${breach!.step}\\. .*\\n +[✗!] .*\\n(?:.*\\n)? +State afterwards`));
      expect(report.split("\n").length).toBeLessThan(70);

      const { schedule } = (failed.outcome as { finding: Finding }).finding;
      expect(confirmedIn(server, [readSchedule(paxosServer, schedule), ...schedules(12)]) > 0).toBe(
        isFault === true,
      );
    },
  );

  test("is the same in the grader, with the sheet, the hint and unchanged points", async () => {
    const { text } = stuckBugs.find(({ name }) => name === "class: needs all servers")!;
    const graded = await verdictOn(text, { seed: 1 });

    expect(verdictText(graded)).toBe(verdictText(await verdictOn(text, ownCheck)));
    expect(verdictText(graded)).toContain("✗ no accept");
    expect(verdictHtml(graded)).toContain('<img alt="');
    expect(graded.cases.find(({ outcome }) => outcome.kind === "failed")!.hint).toBe(3);
    expect((await verdictOn(text, { seed: 1, isScoreOnly: true })).points).toBe(graded.points);
  });

  test.each([
    ["other kinds of message", [/repare/g, "ropose"], /no server sends the stub’s “prepare”/],
    ["a flag in a promise", [/"promise", \{/g, '"promise", { ok: true,'], /has a flag/],
  ] as const)("accuses nobody in a server with %s", async (_, [pattern, replacement], says) => {
    const { text } = stuckBugs.find(({ name }) => name === "class: compares a round with a ballot")!;
    const { cases } = await verdictOn(text.replace(pattern, replacement), ownCheck);
    const { breach } = runOf(cases[0]!.outcome)!;

    expect(breach!.sentence).toMatch(says);
    expect(breach!.marks!.filter(({ isFault }) => isFault)).toEqual([]);
  });
});
