import type { Project, Schedule, Stage } from "../../../tools/projects/index.ts";
import type { Finding, Judging } from "../../core/exercise.ts";
import { Misbehaviour } from "../../core/subject.ts";
import type { ProjectCalls } from "./port.ts";
import { replayRemotely } from "./replay.ts";

/** Which of a project's fixed scenarios one solution passes. Each is played at most once for that. */
export class Scenarios {
  readonly #replay: (scenario: Schedule) => (() => Finding) | null;
  readonly #passed = new Map<Schedule, boolean>();
  /** A solution that has had to be stopped would most likely cost another timeout in each scenario. */
  #wasStopped = false;

  constructor(project: Project, calls: ProjectCalls, judging: Judging) {
    this.#replay = (scenario) => replayRemotely(project, calls, scenario, judging);
  }

  /** As {@link replayRemotely}. */
  replay(scenario: Schedule): (() => Finding) | null {
    if (this.#passed.get(scenario) === true) return null;
    this.#passed.set(scenario, false);
    try {
      const explain = this.#replay(scenario);
      this.#passed.set(scenario, explain === null);
      return explain;
    } catch (error) {
      this.#wasStopped ||= error instanceof Misbehaviour && error.isCostly;
      throw error;
    }
  }

  /** The share of the stage's scenarios that count. */
  creditOf({ scenarios, needs }: Stage): number {
    if (needs?.some((one) => this.#passes(one)) === false) return 0;
    return scenarios.filter((one) => this.#passes(one)).length / scenarios.length;
  }

  #passes(scenario: Schedule): boolean {
    try {
      return this.#passed.get(scenario) ?? (!this.#wasStopped && this.replay(scenario) === null);
    } catch (error) {
      // Its stage explains the fault, once the earlier ones pass.
      if (error instanceof Misbehaviour && !error.isDisqualifying) return false;
      throw error;
    }
  }
}
