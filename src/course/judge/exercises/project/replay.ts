/** Runs schedules on the trusted side, and explains those that fail. */
import { nodes, sizeOf } from "../../../../protocols/core/index.ts";
import { debugPlaybackOf } from "../../../player/index.ts";
import {
  lastReply,
  replay,
  testedCause,
  type Cause,
  type Failure,
  type Project,
  type Schedule,
} from "../../../projects/index.ts";
import type { FailingRun, Finding, Judging } from "../../exercise.ts";
import type { Json } from "../../plain-data.ts";
import { oneLine } from "../../sentences.ts";
import { Misbehaviour } from "../../subject.ts";
import type { ProjectCalls } from "./port.ts";
import { RemoteServer } from "./remote-server.ts";
import { boundedOutput, storyOf, withClientWording } from "./story.ts";

const whyAwkwardStrings =
  "Besides what its name says, this stage tests unusual strings, and that is the part that failed. Clients choose their own data, so a server must handle any string.";

/**
 * Returns null if the solution passes, and otherwise a function that explains the failure, at the price of another replay.
 *
 * @throws Misbehaviour if the solution stops answering.
 */
export function replayRemotely(
  project: Project,
  calls: ProjectCalls,
  schedule: Schedule,
  judging: Judging,
): (() => Finding) | null {
  const remote = new RemoteServer(calls, schedule.clients);
  const failure = remote.during(() => replay(project, remote.server, schedule));
  if (failure === null) return null;
  const sentence = oneLine(
    remote.problem === null ? failure.sentence : remote.problem + failure.advice,
    1_000,
  );
  return () => ({
    sentence,
    ...(failure.advice !== "" && { why: whyAwkwardStrings }),
    schedule: schedule as unknown as Json,
    ...(!judging.isScoreOnly && {
      counterexample: recordedRun(project, { ...failure, sentence }, remote, judging),
    }),
  });
}

/** The size, as JSON, of the largest states and effects that a report keeps with a run. */
const maxStoredRun = 1_000_000;

function recordedRun(
  project: Project,
  failure: Failure,
  remote: RemoteServer,
  { capturePrinted }: Judging,
): FailingRun {
  const { kind, sentence, schedule } = failure;
  const printed: string[][] = [];
  const recordRun = () => failure.record(() => void printed.push(remote.lines.splice(0)));
  const run = remote.during(() => capturePrinted?.(remote.lines, recordRun) ?? recordRun());
  const { trace, steps, story: summary, landmark } = run;
  // Only a student's own check pays for the experiments, and what they print is discarded.
  const cause = kind === "safety" && capturePrinted?.([], () => causeOf(project, remote, schedule, run));
  const playback = withClientWording(
    debugPlaybackOf({
      title: sentence,
      trace,
      steps,
      printed: boundedOutput([...printed, remote.lines]),
      inspected: nodes(schedule.servers),
      ...(landmark && { failingEvent: landmark.event, landmark: landmark.name }),
      ...(cause && { cause }),
    }),
  );
  const story = storyOf(playback, summary, failure.suspectCalls);
  const isShort = story.stepNumbers === undefined && sizeOf(steps, new WeakMap()) < maxStoredRun;
  return {
    property: kind,
    ...story,
    // A class's report could not hold hundreds of long runs, and students get the same run from their own check.
    trace: isShort ? trace : { ...trace, events: [] },
    ...((isShort || capturePrinted !== null) && { playback }),
  };
}

function causeOf(
  project: Project,
  remote: RemoteServer,
  schedule: Schedule,
  run: ReturnType<Failure["record"]>,
): Cause {
  try {
    return remote.during(() => testedCause(project, remote.server, schedule, run)) ?? lastReply(run);
  } catch (error) {
    // An experiment can lead to a state that no real run reaches, so what the solution does there must not affect its verdict.
    if (error instanceof Misbehaviour) return lastReply(run);
    throw error;
  }
}
