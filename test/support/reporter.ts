import { DefaultReporter, type TestCase, type TestModule, type TestSpecification } from "vitest/node";
import { costTable, type FileCost } from "./cost/table.ts";
import { kindOf } from "./kinds.ts";

/**
 * Prints progress, failures, the CPU time and the totals, and then everything that did not run, with the reason or the command for it.
 *
 * It also ends a run in which a worker is blocked. Vitest's timeouts run in the worker itself, so they cannot interrupt an endless
 * loop or a synchronous wait for a child process.
 */
export class Reporter extends DefaultReporter {
  readonly #leftOut: readonly string[];
  #modules: readonly TestModule[] = [];
  #files = { done: 0, total: 0 };
  readonly #maxSilenceMs: number;
  /** A timer for each running file, which starts again whenever one of its tests ends. */
  readonly #watchdogs = new Map<string, NodeJS.Timeout>();

  constructor(leftOut: readonly string[], maxSilenceMs = 15 * 60_000) {
    super();
    this.#leftOut = leftOut;
    this.#maxSilenceMs = maxSilenceMs;
  }

  override onTestModuleQueued(module: TestModule): void {
    super.onTestModuleQueued(module);
    if (kindOf(module.moduleId) === "campaign" || this.ctx.config.watch) return;
    const giveUp = (): void => {
      this.error(
        `${module.relativeModuleId} hangs: none of its tests has ended for ${this.#maxSilenceMs / 1_000} s.`,
      );
      process.exit(1);
    };
    this.#watchdogs.set(module.moduleId, setTimeout(giveUp, this.#maxSilenceMs).unref());
  }

  override onTestCaseResult(test: TestCase): void {
    super.onTestCaseResult(test);
    this.#watchdogs.get(test.module.moduleId)?.refresh();
  }

  override onTestModuleEnd(module: TestModule): void {
    super.onTestModuleEnd(module);
    clearTimeout(this.#watchdogs.get(module.moduleId));
    this.#watchdogs.delete(module.moduleId);
  }

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    super.onTestRunStart(specifications);
    this.#files = { done: 0, total: specifications.length };
  }

  protected override printTestModule(module: TestModule): void {
    const { total } = this.#files;
    const done = ++this.#files.done;
    if (total <= 10 || module.state() === "failed") return super.printTestModule(module);
    // A terminal shows vitest's live summary. A log gets a line for each tenth of the files.
    const tenth = (count: number): number => Math.floor((10 * count) / total);
    if (!this.isTTY && tenth(done) > tenth(done - 1)) this.log(` ${done} of ${total} test files done`);
  }

  override onTestRunEnd(...[modules, ...rest]: Parameters<DefaultReporter["onTestRunEnd"]>): void {
    this.#modules = modules;
    super.onTestRunEnd(modules, ...rest);
    for (const line of [...skipped(modules), ...notRun(this.#leftOut)]) this.log(line);
  }

  override reportTestSummary(...args: Parameters<DefaultReporter["reportTestSummary"]>): void {
    for (const line of ["", ...costTable(this.#modules.map(costOf))]) this.log(line);
    super.reportTestSummary(...args);
  }
}

const costOf = (module: TestModule): FileCost => ({
  file: module.relativeModuleId,
  seconds: module.meta().cpuSeconds ?? 0,
  tests: [...module.children.allTests()].map((test) => ({
    name: test.name,
    seconds: test.meta().cpuSeconds ?? 0,
  })),
});

function skipped(modules: readonly TestModule[]): readonly string[] {
  const tests = modules.flatMap((module) => [...module.children.allTests("skipped")]);
  const reasons = tests.flatMap((test) => test.meta().skippedBecause ?? []);
  return [...Map.groupBy(reasons, (reason) => reason)].map(
    ([reason, { length }]) => `Skipped ${counted(length, "test")}, because ${reason}.`,
  );
}

const commands = [
  {
    kinds: ["journey", "slow"],
    what: "slow tests (browsers, kernels, sandboxes, lessons)",
    script: "test:all",
  },
  { kinds: ["campaign"], what: "long campaigns and comparisons with other tools", script: "test:campaigns" },
];

function notRun(files: readonly string[]): readonly string[] {
  return commands.flatMap(({ kinds, what, script }) => {
    const { length } = files.filter((file) => kinds.includes(kindOf(file)));
    return length === 0 ? [] : [`Not run: ${counted(length, "file")} of ${what}. Use: npm run ${script}`];
  });
}

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? "" : "s"}`;
