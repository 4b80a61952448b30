/**
 * Finds the step to blame for a wrong result, by experiment: the schedule is replayed with one step made harmless. Nothing here
 * looks inside a server's state or messages.
 */
import { runSchedule, type Schedule } from "../../engine/rounds/index.ts";
import type { StepTaken } from "../../engine/sim/index.ts";
import { dataKey, type NodeId, type ProtocolTypes, type Transition } from "../../protocols/core/index.ts";
import type { Project, ServerFactory } from "./project.ts";
import { systemsOf, type FailingRun } from "./replay.ts";

export interface Cause {
  /** The index in the trace of an event of the step. */
  readonly event: number;
  /** A few words for the diagram. */
  readonly label: string;
  /** What has been established about the step, as a sentence. */
  readonly text: string;
}

interface Experiment extends Cause {
  /** The position of the step among those of the servers. */
  readonly index: number;
  readonly instead: Transition<ProtocolTypes>;
}

/** Roughly how many steps all the experiments on one run may take. */
const maxSteps = 10_000;

/**
 * The latest repeated message or restart that makes the difference between failing and passing, if there is one.
 *
 * @param run the recording of `schedule`, which violates safety.
 */
export function testedCause(
  { service }: Project,
  server: ServerFactory,
  schedule: Schedule,
  run: FailingRun,
): Cause | undefined {
  const steps = run.steps.filter(({ node }) => node < schedule.servers);
  const answered = run.trace.events.filter(({ kind }) => kind === "decide").length;
  return experimentsOn(steps)
    .toReversed()
    .slice(0, Math.floor(maxSteps / steps.length))
    .find((experiment) => {
      const { problem, calls } = runSchedule(
        systemsOf(service, altered(server, experiment))(schedule),
        schedule,
      );
      const { input } = steps[experiment.index]!;
      const isCall = input.kind === "message" && input.from >= schedule.servers;
      // Any server can avoid a wrong result by not serving the retry of a call, so that proves nothing.
      const isEvasion = isCall && calls.filter(({ returnedAt }) => returnedAt !== null).length < answered;
      return problem === null && !isEvasion;
    });
}

function experimentsOn(steps: readonly StepTaken<ProtocolTypes>[]): readonly Experiment[] {
  const experiments: Experiment[] = [];
  const states = new Map<NodeId, unknown>();
  const responses = new Map<string, Transition<ProtocolTypes>["effects"]>();
  for (const [index, { node, input, before, transition, event }] of steps.entries()) {
    if (input.kind === "start" && states.has(node))
      experiments.push({
        index,
        event,
        instead: { state: states.get(node), effects: transition.effects },
        label: "restart matters",
        text: `The run passes if server ${node} restarts here with the state that it had before the crash.`,
      });
    states.set(node, transition.state);
    if (input.kind !== "message") continue;
    const key = dataKey([node, input]);
    const effects = responses.get(key);
    if (effects === undefined)
      responses.set(
        key,
        transition.effects.filter(({ kind }) => kind === "send"),
      );
    else
      experiments.push({
        index,
        event,
        instead: { state: before, effects },
        label: "repeat matters",
        text: `Server ${node} has received this message before. The run passes if it ${effects.length === 0 ? "ignores this copy" : "only repeats its first response"}.`,
      });
  }
  return experiments;
}

/** Servers for a single run, which is the same as the recorded one up to the experiment's step. */
function altered(server: ServerFactory, { index, instead }: Experiment): ServerFactory {
  let count = 0;
  return (options) => {
    const protocol = server(options);
    return {
      name: protocol.name,
      initial: (self) => protocol.initial(self),
      step(...input) {
        // The replaced step runs too, so that it uses up the same random choices.
        const transition = protocol.step(...input);
        return count++ === index ? instead : transition;
      },
    };
  };
}

/** The step that sent the last reply of a run which ends as soon as its history is not linearizable. */
export function lastReply({ trace: { events } }: FailingRun): Cause {
  const reply = events.findLast((event) => event.kind === "deliver")!;
  return {
    event: events.findIndex((event) => event.kind === "send" && event.id === reply.id),
    label: "failing reply",
    text: "This step sends the reply with which the run fails. The mistake may be in an earlier step.",
  };
}
