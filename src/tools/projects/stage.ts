import { passesUnguarded, runSchedule, shrinkSchedule, type Schedule } from "../../engine/rounds/index.ts";
import { attack, budgetOf, shortFailure, type Adversary } from "./adversary.ts";
import type {
  SearchOptions,
  SearchProgress,
  SearchResult,
  ServerFactory,
  Service,
  Stage,
} from "./project.ts";
import { systemsOf } from "./replay.ts";

export interface StagePlan extends Omit<Stage, "search"> {
  readonly adversary?: Adversary;
}

/** An adversary with fewer steps than this is not followed by the workloads, which would take longer than it does. */
const briefSearch = 30_000;

export function stageOf(service: Service, plan: StagePlan): Stage {
  const { adversary: _, ...stage } = plan;
  return { ...stage, search: (server, options = {}) => search(service, plan, server, options) };
}

function* search(
  service: Service,
  { scenarios, workloads = [], adversary }: StagePlan,
  server: ServerFactory,
  { seed = 1, steps: wanted, effort = 1 }: SearchOptions,
): Generator<SearchProgress, SearchResult> {
  const systemFor = systemsOf(service, server);
  const budget = adversary === undefined ? 0 : (wanted ?? effort * budgetOf(adversary));
  let steps = 0;
  const progress = (phase: SearchProgress["phase"], taken: number): SearchProgress => {
    steps += taken;
    return { phase, steps, budget: Math.max(budget, steps) };
  };
  function* reporting<T>(
    phase: SearchProgress["phase"],
    work: Generator<number, T>,
  ): Generator<SearchProgress, T> {
    for (let next = work.next(); ; next = work.next()) {
      if (next.done === true) return next.value;
      yield progress(phase, next.value);
    }
  }
  function* failing(shrinking: Generator<number, Schedule>): Generator<SearchProgress, SearchResult> {
    const schedule = yield* reporting("shrinking", shrinking);
    return { schedule, steps, coverage: [] };
  }

  for (const scenario of scenarios) {
    const result = runSchedule(systemFor(scenario), scenario, { checksAtEnd: true });
    yield progress("scenarios", result.steps);
    if (result.problem !== null) return yield* failing(shrinkSchedule(systemFor, scenario));
  }
  const coverage: string[] = [];
  if (adversary !== undefined) {
    const result = yield* reporting("random runs", attack(systemFor, adversary, seed, budget));
    if ("rounds" in result) return yield* failing(shortFailure(systemFor, adversary, result));
    coverage.push(...result);
  }
  const isBrief = adversary !== undefined && budget < briefSearch;
  if (workloads.length > 0 && !isBrief) {
    for (const schedule of workloads.flatMap(({ schedules }) => schedules(seed))) {
      // The guard would make these runs about three times slower.
      const system = systemFor(schedule);
      const result =
        passesUnguarded(system, schedule) ?? runSchedule(system, schedule, { checksAtEnd: true });
      yield progress("scenarios", result.steps);
      if (result.problem !== null) return yield* failing(shrinkSchedule(systemFor, schedule));
    }
    coverage.push(`Scripted runs covered ${workloads.flatMap(({ covers }) => covers ?? []).join("; ")}.`);
  }
  return { schedule: null, steps, coverage };
}
