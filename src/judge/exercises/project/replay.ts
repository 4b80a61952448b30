/** Runs schedules on the trusted side, and explains those that fail. */
import type { Trace } from "../../../engine/sim/index.ts";
import { nodes, sizeOf } from "../../../protocols/core/index.ts";
import { debugPlaybackOf } from "../../../figures/player/index.ts";
import {
  paxosServer,
  replay,
  type Failure,
  type Project,
  type Schedule,
} from "../../../tools/projects/index.ts";
import { firstBrokenRule, type BrokenRuleWithTopic } from "../../broken-rule/index.ts";
import type { Finding, Judging } from "../../core/exercise.ts";
import type { Json } from "../../core/plain-data.ts";
import { oneLine } from "../../core/sentences.ts";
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
    ...(!judging.isScoreOnly && recordedRun(project, { ...failure, sentence }, remote, judging)),
  });
}

/** The hints of `paxos-server` for a wrong result. Those of its stages are mostly about progress. */
const paxosHints: Readonly<Record<BrokenRuleWithTopic["topic"] | "unknown", number>> = {
  counting: 2,
  "learning rule": 2,
  "stable storage": 4,
  "value-selection rule": 5,
  unknown: 5,
  "promise rule": 7,
  "accept rule": 7,
  "unique-ballot rule": 8,
};

/** The size, as JSON, of the largest states and effects that a report keeps with a run. */
const maxStoredRun = 1_000_000;

function recordedRun(
  project: Project,
  failure: Failure,
  remote: RemoteServer,
  { capturePrinted }: Judging,
): Pick<Finding, "counterexample" | "hint"> {
  const { kind, sentence, schedule } = failure;
  const printed: string[][] = [];
  const recordRun = () => failure.record(() => void printed.push(remote.lines.splice(0)));
  const run = remote.during(() => capturePrinted?.(remote.lines, recordRun) ?? recordRun());
  const { trace, steps, story: summary, landmark } = run;
  const isPaxos = project === paxosServer && kind === "safety";
  let hint = isPaxos ? paxosHints.unknown : undefined;
  const playback = withClientWording(
    debugPlaybackOf({
      title: sentence,
      trace,
      steps,
      printed: boundedOutput([...printed, remote.lines]),
      inspected: nodes(schedule.servers),
      ...(landmark && { failingEvent: landmark.event, landmark: landmark.name }),
      mark(stepOf) {
        const found = isPaxos ? firstBrokenRule(trace, nodes(schedule.servers), stepOf) : null;
        if (found === null) return kind === "safety" ? { cause: lastReply(trace, stepOf) } : {};
        hint = paxosHints[found.topic];
        return { broken: found.broken };
      },
    }),
  );
  const story = storyOf(playback, summary, failure.suspectCalls);
  const isShort = story.stepNumbers === undefined && sizeOf(steps, new WeakMap()) < maxStoredRun;
  const counterexample = {
    property: kind,
    ...story,
    ...(playback.breach && { breach: playback.breach }),
    // A class's report could not hold hundreds of long runs, and students get the same run from their own check.
    trace: isShort ? trace : { ...trace, events: [] },
    ...((isShort || capturePrinted !== null) && { playback }),
  };
  return { counterexample, ...(hint !== undefined && { hint }) };
}

/** The step that sent the last reply of a run which ends as soon as its history is not linearizable. */
function lastReply({ events }: Trace, stepOf: (event: number) => number) {
  const reply = events.findLast((event) => event.kind === "deliver")!;
  return {
    step: stepOf(events.findIndex((event) => event.kind === "send" && event.id === reply.id)),
    label: "failing reply",
    text: "This step sends the reply with which the run fails. The mistake may be in an earlier step.",
  };
}
