import { array, maxLength, pipe, string } from "valibot";
import { formatCount as count } from "../../../text/index.ts";
import { replay, type Replay, type SuspectName } from "../../../course/systems/find-the-bug/index.ts";
import { exerciseWithPort, type Case } from "../../core/exercise.ts";
import { port, type ScheduleCalls } from "./port.ts";

const schedule = pipe(array(pipe(string(), maxLength(1_000))), maxLength(5_000));

export const exercise = exerciseWithPort(port, {
  answers: { acceptor: schedule, disk: schedule, proposer: schedule },
  cases: [
    // Any schedule that violates safety passes, however it does so.
    breaks("acceptor", "the first implementation, an acceptor", 4, 2),
    breaks("disk", "the second implementation, an acceptor and its disk", 3, 3),
    breaks("proposer", "the third implementation, a proposer", 3, 4),
  ],
  // This is the only planted bug, because any other would contain correct schedules, which the web UI would ship as plain text.
  mutants: [
    { name: "returns empty schedules", module: { acceptor: () => "", disk: () => "", proposer: () => "" } },
  ],
});

function breaks(name: SuspectName, words: string, points: number, hint: number): Case<ScheduleCalls> {
  return {
    name: `breaks ${words}`,
    points,
    hint,
    why: "A single run in which two values are chosen proves that the code is wrong, provided that each of its steps is possible.",
    run(schedules) {
      const run = replay(name, schedules[name]().join("\n"));
      return run.broken === null ? whatIsMissing(run) : null;
    },
  };
}

/** Explains why the schedule is not a counterexample yet, and lists the steps that can follow. */
function whatIsMissing({ script, impossible, chosen: [value], next }: Replay): string {
  const end =
    value === undefined
      ? "no value has been chosen, and a counterexample needs two"
      : `only “${value}” has been chosen, and a counterexample needs a second value`;
  const lines = next.filter((line) => !line.endsWith("to the learner")).map((line) => `“${line}”`);
  return `${impossible ?? `After ${count(script.length, "step")}, ${end}.`} What can happen next: ${lines.join(", ")}.`;
}
