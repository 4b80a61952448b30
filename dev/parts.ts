/** The parts of the product. The linter, the build and the choice of tests all follow this table. */

interface Part {
  /** The parts that it builds on. It may also use whatever they may use. */
  readonly uses: readonly string[];
  /**
   * Folders in the order in which they build on each other: none may import from a later one. Those that are not listed
   * come first, or in the place of `*`.
   */
  readonly folders?: readonly string[];
  /** Whether all of it, or which of its folders, is pure: no I/O, no clock and no unseeded randomness. */
  readonly pure?: true | readonly string[];
}

/** Each is a folder of `src`, with its tests in the folder of `test` that has the same name. */
export const parts: Readonly<Record<string, Part>> = {
  text: { uses: [], pure: true },
  platform: { uses: ["text"], folders: ["files", "runtime", "command"] },
  // Each protocol has a folder here. It imports `core` and `properties`, and other protocols where it builds on them.
  protocols: { uses: ["text"], folders: ["core", "properties", "*"], pure: true },
  engine: {
    uses: ["protocols"],
    folders: ["sim", "wire", "monitoring", "check", "rounds", "history"],
    pure: true,
  },
  figures: { uses: ["engine"], folders: ["player"], pure: true },
  kernel: { uses: ["platform"], folders: ["ipynb", "commands"] },
  tools: {
    uses: ["figures", "kernel"],
    folders: ["projects", "verify", "board", "vitest", "step-guard", "protocol-file", "commands"],
    pure: ["projects", "verify", "board", "vitest"],
  },
  course: {
    uses: ["tools"],
    folders: [
      "scenarios",
      "systems",
      "evening",
      "listings",
      "designs",
      "games",
      "levels",
      "repair",
      "induction",
      "trial",
      "scenes",
    ],
    pure: true,
  },
  experiments: {
    uses: ["course"],
    folders: ["charts", "compare", "challenges", "scenes", "commands"],
    pure: ["sweeps", "statistics", "catalogue", "charts", "compare", "challenges", "scenes"],
  },
  judge: {
    uses: ["course"],
    folders: ["submission", "study", "commands"],
    pure: ["core", "broken-rule", "exercises", "scores"],
  },
  cluster: { uses: ["judge"], folders: ["commands"] },
  grader: { uses: ["judge"], folders: ["commands"], pure: ["exam"] },
  api: { uses: ["experiments", "judge"] },
  lab: {
    uses: ["grader", "api", "lessons"],
    folders: ["client", "server", "commands"],
  },
  jupyter: { uses: ["lab"] },
  site: { uses: ["lab"], folders: ["commands"] },
  workshop: { uses: ["site"], folders: ["commands"] },
  cli: { uses: ["cluster", "jupyter", "workshop"] },
};

/** The folders of `test` for what is not in `src`. */
export const suites: Readonly<Record<string, Part>> = {
  lessons: { uses: ["api"] },
  docs: { uses: ["cli"] },
  released: { uses: ["cli"] },
  dev: { uses: ["cli"] },
  support: { uses: ["platform"] },
};

export const partsAndSuites = { ...parts, ...suites };

/** The part itself, and every part that it builds on, directly or not. */
export function usableBy(part: string): ReadonlySet<string> {
  const usable = new Set([part]);
  for (const name of usable) for (const used of partsAndSuites[name]!.uses) usable.add(used);
  return usable;
}

/** The pure folders, relative to `src`. */
export const pureFolders: readonly string[] = Object.entries(parts).flatMap(([name, { pure = [] }]) =>
  pure === true ? name : pure.map((folder) => `${name}/${folder}`),
);

/** @param path relative to `src`, with forward slashes. */
export const isPure = (path: string): boolean => pureFolders.some((folder) => path.startsWith(`${folder}/`));

/**
 * Whether a module needs no more than pure code. Of the entry points, only `paxoslab/study` does I/O.
 *
 * @param path relative to `src`, with forward slashes.
 */
export const isComputation = (path: string): boolean => isPure(path) || /^api\/(?!study)/.test(path);
