// `verify --rounds` for a file that exports `server`, which is judged like a solution of one of the course's projects.
import {
  readSchedule,
  replay,
  ScheduleError,
  type Failure,
  type ServerFactory,
} from "../../projects/index.ts";
import { datedLines, stopCondition, storyLines, tellWithAnomalies } from "../../verify/index.ts";
import { muted } from "../../../engine/check/index.ts";
import { formatCount } from "../../../text/index.ts";
import { projectOf } from "../../protocol-file/exported-server.ts";
import { CliError } from "../../../platform/command/index.ts";
import { verifyExitCode } from "../exit-codes.ts";
import { recordingOf } from "./formats.ts";
import { impureFile } from "./replay.ts";
import { onlyASample, progressReporter, type RoundsOptions } from "./rounds.ts";
import type { Verdict } from "./worker-client.ts";

/** A longer run is printed without its middle, which is mostly heartbeats and retries. */
const maxLines = 120;

/**
 * @param loadAgain loads a fresh copy of the file, on which a failing run is replayed.
 * @throws CliError if the server's code breaks its contract.
 */
export async function searchServer(
  path: string,
  server: ServerFactory,
  loadAgain: () => Promise<ServerFactory>,
  options: RoundsOptions,
): Promise<Verdict> {
  const project = projectOf(path);
  const [shouldStop, report] = [stopCondition(options), progressReporter(options)];
  const { seed, subject } = options;
  const passed: string[] = [];
  const lines: string[] = [];
  let steps = 0;
  for (const stage of project.stages.filter(({ isBonus }) => isBonus !== true)) {
    const search = stage.search(server, { seed, steps: options.steps });
    let next = muted(() => search.next());
    // Shrinking is bounded, and a failure that has been found must be reported.
    while (next.done !== true && (next.value.phase === "shrinking" || !shouldStop())) {
      report(`${stage.name}, ${next.value.phase}`, steps + next.value.steps);
      next = muted(() => search.next());
    }
    steps += next.value.steps;
    const facts = { kind: "rounds", seed, steps, passed };
    if (next.done !== true) {
      const text = [
        ...lines,
        `Stopped during "${stage.name}" after ${formatCount(steps, "step")}, without a violation.`,
      ].join("\n");
      return {
        outcome: "bound reached",
        text,
        json: { ...facts, outcome: "bound reached", violation: null },
      };
    }
    const { schedule, coverage } = next.value;
    if (schedule !== null) {
      const fresh = await loadAgain();
      const failure = muted(() => replay(project, fresh, schedule));
      if (failure === null) throw impureFile(path, stage.name);
      const { text, json } = describeFailure(failure, stage.name);
      const recording = recordingOf({ property: stage.name, problem: failure.sentence, script: [] }, subject);
      return {
        outcome: "violated",
        text: [
          ...lines,
          text,
          "",
          `To reproduce it, run the same command with --seed ${seed}, or keep it with --save.`,
        ].join("\n"),
        json: { ...facts, ...json },
        recording: { ...recording, schedule },
      };
    }
    passed.push(stage.name);
    lines.push(`Passed: ${stage.name}.`, ...coverage.map((sentence) => `  ${sentence}`));
  }
  const text = [...lines, `No violation in ${formatCount(steps, "step")}. ${onlyASample}`].join("\n");
  return {
    outcome: "held",
    text,
    json: { kind: "rounds", outcome: "held", seed, steps, passed, violation: null },
  };
}

/** Replays the schedule of a saved run. @throws CliError if it is invalid, or if the server's code breaks its contract. */
export function replayServer(path: string, server: ServerFactory, stage: string, saved: unknown): Verdict {
  const project = projectOf(path);
  try {
    const failure = muted(() => replay(project, server, readSchedule(project, saved)));
    if (failure !== null) return { outcome: "violated", ...describeFailure(failure, stage) };
    return {
      outcome: "held",
      text: "This run violates no property.",
      json: { outcome: "held", violation: null },
    };
  } catch (error) {
    throw error instanceof ScheduleError
      ? new CliError(`The recording does not fit ${path}. ${error.message}`, verifyExitCode.file)
      : error;
  }
}

function describeFailure(failure: Failure, stage: string): Pick<Verdict, "text" | "json"> {
  const { trace, steps: taken, story: summary } = failure.record();
  const narration = tellWithAnomalies(trace, {}, taken);
  const all = storyLines(datedLines(narration));
  const omitted = all.length - maxLines;
  const steps =
    omitted > 1 ? all.toSpliced(maxLines / 2, omitted, `… ${formatCount(omitted, "step")} omitted …`) : all;
  if (failure.kind === "contract")
    throw new CliError(
      [failure.sentence, ...(steps.length > 0 ? ["", "The run that leads there:", ...steps] : [])].join("\n"),
      verifyExitCode.brokenStep,
    );
  return {
    text: [`Violated: ${stage}. ${failure.sentence}`, "", ...summary, "", ...steps].join("\n"),
    json: {
      outcome: "violated",
      violation: { property: stage, problem: failure.sentence },
      summary,
      story: narration.map(({ text }) => text),
    },
  };
}
