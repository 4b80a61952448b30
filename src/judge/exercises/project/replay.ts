/** Runs schedules on the trusted side, and explains those that fail. */
import type { Trace } from "../../../engine/sim/index.ts";
import { nodes, sizeOf } from "../../../protocols/core/index.ts";
import { debugPlaybackOf } from "../../../figures/player/index.ts";
import {
  paxosServer,
  replay,
  replicatedStore,
  type Failure,
  type Project,
  type Schedule,
  type Stall,
} from "../../../tools/projects/index.ts";
import type { Diagnosis, FailedRun, Topic } from "../../broken-rule/diagnosis.ts";
import { firstBrokenRule } from "../../broken-rule/index.ts";
import { diagnoseStall } from "../../broken-rule/stall/index.ts";
import { diagnoseStore } from "../../broken-rule/store/index.ts";
import type { Finding, Judging } from "../../core/exercise.ts";
import type { Json } from "../../core/plain-data.ts";
import { oneLine } from "../../core/sentences.ts";
import type { ProjectCalls } from "./port.ts";
import { RemoteServer } from "./remote-server.ts";
import { boundedOutput, storyOf, withClientWording } from "./story.ts";

const whyAwkwardStrings =
  "Besides what its name says, this stage tests unusual strings, and that is the part that failed. Clients choose their own data, so a server must handle any string.";

const whyProgress =
  "Paxos may stall while faults last. But once a majority can talk to each other, some ballot has to run to its end, and every waiting client has to get its reply.";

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
    schedule: schedule as unknown as Json,
    ...(!judging.isScoreOnly && recordedRun(project, { ...failure, sentence }, remote, judging)),
    ...(failure.advice !== "" && { why: whyAwkwardStrings }),
  });
}

/** The hints of `paxos-server`. */
const paxosHints: Readonly<Record<Topic, number>> = {
  "serving calls": 1,
  retrying: 2,
  "getting ahead": 3,
  counting: 2,
  "learning rule": 2,
  "stable storage": 4,
  "value-selection rule": 5,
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
): Partial<Finding> {
  const { kind, schedule } = failure;
  const printed: string[][] = [];
  const recordRun = () => failure.record(() => void printed.push(remote.lines.splice(0)));
  const run = remote.during(() => capturePrinted?.(remote.lines, recordRun) ?? recordRun());
  const { trace, steps, story: summary, landmark, stall } = run;
  const acceptors = nodes(schedule.servers);
  let found = null as Diagnosis | string | null;
  const playback = withClientWording(
    debugPlaybackOf({
      title: failure.sentence,
      trace,
      steps,
      printed: boundedOutput([...printed, remote.lines]),
      inspected: acceptors,
      ...(landmark && { failingEvent: landmark.event, landmark: landmark.name }),
      mark(stepOf) {
        found = diagnose(project, failure, { trace, acceptors, stepOf, steps }, stall);
        if (found !== null && typeof found !== "string") return { broken: found.broken };
        return kind === "safety" ? { cause: lastReply(trace, stepOf) } : {};
      },
    }),
  );
  const diagnosis = typeof found === "string" ? null : found;
  const isPaxos = project === paxosServer;
  // No step of a run explains why its storage grows.
  const story =
    kind === "storage"
      ? { story: [], stepNumbers: [] }
      : storyOf(playback, {
          summary,
          suspectCalls: failure.suspectCalls,
          context: diagnosis?.context,
          showsState: isPaxos,
        });
  const isShort = story.stepNumbers === undefined && sizeOf(steps, new WeakMap()) < maxStoredRun;
  const counterexample = {
    property: kind,
    ...story,
    ...(playback.breach && { breach: playback.breach }),
    // A class's report could not hold hundreds of long runs, and students get the same run from their own check.
    trace: isShort ? trace : { ...trace, events: [] },
    ...((isShort || capturePrinted !== null) && { playback }),
  };
  const topic = diagnosis?.topic ?? (kind === "safety" ? "value-selection rule" : undefined);
  return {
    counterexample,
    ...(typeof found === "string" && {
      sentence: `${failure.sentence} The judge cannot name a broken rule, because ${found}.`,
    }),
    ...(isPaxos && topic && { hint: paxosHints[topic] }),
    ...(isPaxos && stall && { why: whyProgress }),
  };
}

/** A string says why no broken rule of Paxos can be named. */
function diagnose(
  project: Project,
  { kind, suspectCalls }: Failure,
  run: FailedRun,
  stall: Stall | undefined,
): Diagnosis | string | null {
  if (project === replicatedStore && kind === "safety") return diagnoseStore(run, suspectCalls);
  if (project !== paxosServer) return null;
  if (kind === "safety") return firstBrokenRule(run);
  return stall ? diagnoseStall(run, stall) : null;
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
