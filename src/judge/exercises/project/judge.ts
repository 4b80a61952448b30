/**
 * A project as an exercise whose checks are its stages.
 *
 * Invariant: a stage fails only with a run that the judge has replayed itself, or with a fault that says why it has no such run.
 * The search runs beside the solution, so what it finds is only an accusation. A solution that tampers with the search can
 * therefore hide nothing that the stage's scenarios show.
 *
 * A stage's scenarios share its points, also after an earlier stage has failed. Its search counts only towards the last quarter.
 */
import * as v from "valibot";
import {
  readSchedule,
  ScheduleError,
  scheduleLimits,
  type Project,
  type Schedule,
  type Stage,
} from "../../../tools/projects/index.ts";
import {
  longerSearch,
  type AnswersOf,
  type Case,
  type Exercise,
  type Finding,
  type Judging,
} from "../../core/exercise.ts";
import type { Json } from "../../core/plain-data.ts";
import { oneLine } from "../../core/sentences.ts";
import { Misbehaviour } from "../../core/subject.ts";
import {
  projectNamed,
  projectPort,
  type ProjectCalls,
  type ProjectModule,
  type SearchSlice,
  type SearchStart,
} from "./port.ts";
import { RemoteServer } from "./remote-server.ts";
import { replayRemotely } from "./replay.ts";
import { Scenarios } from "./scenarios.ts";

const callResult = v.union([
  v.strictObject({ json: v.string() }),
  v.strictObject({ problem: v.string() }),
  v.strictObject({ options: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(100_000)) }),
]);

const answers: AnswersOf<ProjectCalls> = {
  initial: callResult,
  step: callResult,
  search: v.union([
    v.strictObject({ share: v.pipe(v.number(), v.minValue(0), v.maxValue(1)) }),
    v.strictObject({ schedule: v.custom<Json>(() => true), coverage: v.array(v.string()) }),
  ]),
};

export function projectExercise(slug: string): Exercise<ProjectModule, ProjectCalls> {
  const project = projectNamed(slug);
  const played = new WeakMap<Judging, Scenarios>();
  const scenariosIn = (calls: ProjectCalls, judging: Judging): Scenarios =>
    played.get(judging) ?? played.set(judging, new Scenarios(project, calls, judging)).get(judging)!;
  const checkOf = (stage: Stage): Case<ProjectCalls> => ({
    name: stage.name,
    points: stage.scenarios.length === 0 ? 0 : stage.points,
    why: stage.why,
    // The task of a project has one hint for each stage.
    hint: project.stages.indexOf(stage) + 1,
    run: (calls, _, judging) =>
      new StageJudge(project, stage, calls, judging).run(scenariosIn(calls, judging)),
    ...(stage.isBonus !== true &&
      stage.scenarios.length > 0 && {
        credit: (calls: ProjectCalls, judging: Judging) => scenariosIn(calls, judging).creditOf(stage),
      }),
  });
  const bonus = project.stages.find(({ isBonus }) => isBonus === true);
  return {
    slug,
    port: projectPort(slug),
    answers,
    isStaged: true,
    points: project.stages.reduce((sum, { points }) => sum + points, 0),
    cases: project.stages.filter((stage) => stage !== bonus).map(checkOf),
    ...(bonus && { bonus: checkOf(bonus) }),
    mutants: [],
    stageNames: new Map(project.stages.map(({ id, name }) => [id, name])),
    scheduleProblem(data) {
      const schedule = scheduleOrError(project, data);
      return schedule instanceof ScheduleError ? schedule.message : null;
    },
  };
}

function scheduleOrError(project: Project, data: unknown): Schedule | ScheduleError {
  try {
    return readSchedule(project, data);
  } catch (error) {
    if (error instanceof ScheduleError) return error;
    throw error;
  }
}

/** No search needs half this many slices, so one that does is only pretending to work. */
const maxSlices = 5_000;

type SearchOutcome = Extract<SearchSlice, { readonly schedule: Json }>;

class StageJudge {
  readonly #project: Project;
  readonly #stage: Stage;
  readonly #calls: ProjectCalls;
  readonly #judging: Judging;
  /** By default the search has the same seed for everybody, so that a student's own check gives the grader's verdict. */
  readonly #start: SearchStart;

  constructor(project: Project, stage: Stage, calls: ProjectCalls, judging: Judging) {
    this.#project = project;
    this.#stage = stage;
    this.#calls = calls;
    this.#judging = judging;
    const { corpus, longerSeed } = judging;
    const [seed, effort] = longerSeed === null ? [corpus + 1, 1] : [longerSeed, longerSearch];
    this.#start = { stage: project.stages.indexOf(stage), seed, effort, isControl: false };
  }

  run(played: Scenarios): Finding | null {
    const { name, scenarios, isMostlySearch = false } = this.#stage;
    if (this.#start.stage === 0) this.#previewSavedFailures();
    const saved = this.#savedFailure(name);
    const again = saved && this.#replay(saved);
    if (again) return again();

    const scenarioShare = scenarios.length === 0 || isMostlySearch ? 0 : 0.8;
    for (const [index, scenario] of scenarios.entries()) {
      this.#report((scenarioShare * index) / scenarios.length);
      const explain = played.replay(scenario);
      if (explain !== null) return this.#shrunk() ?? explain();
    }
    const { schedule, coverage } = this.#searchOrLocate(scenarioShare);
    if (schedule !== null) return this.#confirmed(schedule);
    if (this.#search({ ...this.#start, stage: 0, isControl: true }, 1).schedule === null)
      throw unreliable("The search no longer finds a bug that the judge has planted to test it.");
    const covered = coverage.join(" ");
    return covered === "" ? null : { sentence: oneLine(covered, 1_000), costs: "nothing" };
  }

  /** Tells the student at once whether an edit has helped. The stages still run in order, because the first that fails is the one to fix. */
  #previewSavedFailures(): void {
    for (const { name } of this.#project.stages) {
      const saved = this.#savedFailure(name);
      if (saved !== null) this.#judging.onProgress({ stage: name, stillFails: this.#fails(saved) });
    }
  }

  /** A step that has to be stopped in a later stage's run must not cost the current stage. */
  #fails(schedule: Schedule): boolean {
    try {
      return this.#replay(schedule) !== null;
    } catch (error) {
      if (error instanceof Misbehaviour && !error.isDisqualifying) return true;
      throw error;
    }
  }

  #savedFailure(stage: string): Schedule | null {
    const data = this.#judging.savedFailures[stage];
    return data === undefined ? null : readSchedule(this.#project, data);
  }

  #replay(schedule: Schedule): (() => Finding) | null {
    return replayRemotely(this.#project, this.#calls, schedule, this.#judging);
  }

  /** Lets the search shrink the scenario that has failed. Null if it cannot, in which case the scenario itself is the proof. */
  #shrunk(): Finding | null {
    if (this.#judging.isScoreOnly) return null;
    try {
      const { schedule } = this.#search(this.#start, 1);
      return schedule === null ? null : this.#confirmed(schedule);
    } catch (error) {
      if (error instanceof Misbehaviour && !error.isDisqualifying) return null;
      throw error;
    }
  }

  /** @throws Misbehaviour if the accusation is not a schedule with which the solution fails. */
  #confirmed(accusation: Json): Finding {
    const schedule = scheduleOrError(this.#project, accusation);
    if (schedule instanceof ScheduleError)
      throw unreliable(`The search reported a failure that cannot be replayed. ${oneLine(schedule.message)}`);
    const explain = this.#replay(schedule);
    if (explain === null)
      throw unreliable("The search found a failing run, but the solution passed when the judge replayed it.");
    return explain();
  }

  /**
   * If the search has to be stopped, it cannot say at which step. The judge then repeats it on this side, which is slow, but
   * asks for each step separately.
   */
  #searchOrLocate(from: number): SearchOutcome {
    try {
      return this.#search(this.#start, from);
    } catch (error) {
      if (!(error instanceof Misbehaviour && error.isCostly)) throw error;
      const remote = new RemoteServer(this.#calls, scheduleLimits.clients);
      const { seed, effort } = this.#start;
      const search = this.#stage.search(remote.server, { seed, effort });
      for (;;) {
        const next = remote.during(() => search.next());
        if (next.done !== true) continue;
        if (next.value.schedule === null) throw error;
        return { schedule: next.value.schedule as unknown as Json, coverage: [] };
      }
    }
  }

  /** @param from the share of the stage that is done when the search begins. */
  #search(start: SearchStart, from: number): SearchOutcome {
    this.#report(from);
    for (let slices = 0; slices < maxSlices; slices++) {
      const slice = this.#slice(slices === 0 ? start : null);
      if ("schedule" in slice) return slice;
      this.#report(from + (1 - from) * slice.share);
    }
    throw unreliable("The search does not come to an end.");
  }

  #slice(start: SearchStart | null): ReturnType<ProjectCalls["search"]> {
    try {
      return this.#calls.search(start);
    } catch (error) {
      if (!(error instanceof Misbehaviour)) throw error;
      throw new Misbehaviour(error.kind, `The search for failing runs broke down: ${error.message}`, {
        cause: error,
      });
    }
  }

  #report(share: number): void {
    this.#judging.onProgress({ stage: this.#stage.name, share });
  }
}

/** A fault that fails this stage, but leaves the points of the scenarios. */
const unreliable = (what: string): Misbehaviour =>
  new Misbehaviour(
    "answers the wrong shape",
    `${what} This happens if a solution keeps data outside its state, compares objects with === instead of by their fields, or modifies built-in objects.`,
  );
