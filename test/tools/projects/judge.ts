import {
  projects,
  readSchedule,
  replay,
  type Failure,
  type Project,
  type SearchOptions,
  type ServerFactory,
} from "../../../src/tools/projects/index.ts";

const projectNamed = (slug: string): Project => projects.find((project) => project.slug === slug)!;

export function finish<Result>(work: Generator<unknown, Result>): Result {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
  }
}

export interface Judged {
  /** The first stage that fails, with its failure. Null if all stages except the bonus pass. */
  readonly failed: { readonly stage: string; readonly failure: Failure } | null;
  readonly steps: number;
  readonly coverage: readonly string[];
}

/** Judges a solution as a grader does: the search accuses, and its schedule is replayed after a trip through JSON. */
export function judge(slug: string, server: ServerFactory, options: SearchOptions = {}): Judged {
  const project = projectNamed(slug);
  const coverage: string[] = [];
  let steps = 0;
  for (const stage of project.stages.filter(({ isBonus }) => isBonus !== true)) {
    const found = finish(stage.search(server, options));
    steps += found.steps;
    coverage.push(...found.coverage);
    if (found.schedule === null) continue;
    const failure = replay(
      project,
      server,
      readSchedule(project, JSON.parse(JSON.stringify(found.schedule))),
    );
    if (failure === null)
      throw new Error(`The accusation of "${stage.name}" does not replay: ${JSON.stringify(found.schedule)}`);
    return { failed: { stage: stage.name, failure }, steps, coverage };
  }
  return { failed: null, steps, coverage };
}
