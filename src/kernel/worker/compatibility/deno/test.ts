import type { TestContext as NodeContext } from "node:test";
import { format } from "node:util";
import { nodeTest } from "../../tests.ts";

export interface TestContext {
  readonly name: string;
  /** Runs a subtest, and resolves with whether it passed. */
  step(name: string, body: TestBody): Promise<boolean>;
  step(definition: TestDefinition): Promise<boolean>;
  step(body: TestBody): Promise<boolean>;
}

export type TestBody = (context: TestContext) => void | Promise<void>;

export interface TestOptions {
  readonly name?: string;
  /** Whether to skip the test. */
  readonly ignore?: boolean;
  readonly only?: boolean;
}

export interface TestDefinition extends TestOptions {
  readonly fn: TestBody;
}

type Part = string | TestBody | TestOptions | TestDefinition;

type Hook = () => void | Promise<void>;
const hooks = {
  beforeAll: [] as Hook[],
  beforeEach: [] as Hook[],
  afterEach: [] as Hook[],
  afterAll: [] as Hook[],
};
const define = (...parts: readonly Part[]): void => void run(toDefinition(parts));
/** The number of unfinished tests. Tests that are defined together share `beforeAll` and `afterAll`. */
let pending = 0;

/** `Deno.test`: runs a test and prints its outcome. */
export const test = Object.assign(define, {
  ignore: (...parts: readonly Part[]): void => define(...parts, { ignore: true }),
  /** Tests run as soon as they are defined, so `only` cannot exclude the others. */
  only: define,
  /** Defines one test per case. An array is spread into arguments, and the name may contain `%s`, `%#` and `$key`. */
  each:
    <const Case>(cases: readonly Case[]) =>
    (name: string, ...rest: [...options: TestOptions[], body: CaseBody<Case>]): void => {
      const body = rest.at(-1) as (...values: readonly unknown[]) => void | Promise<void>;
      for (const [index, testCase] of cases.entries()) {
        const values: readonly unknown[] = Array.isArray(testCase) ? testCase : [testCase];
        define(...(rest.slice(0, -1) as TestOptions[]), nameOfCase(name, values, index), (context) =>
          body(...values, context),
        );
      }
    },
  beforeAll: (hook: Hook): void => void hooks.beforeAll.push(hook),
  beforeEach: (hook: Hook): void => void hooks.beforeEach.push(hook),
  afterEach: (hook: Hook): void => void hooks.afterEach.unshift(hook),
  afterAll: (hook: Hook): void => void hooks.afterAll.unshift(hook),
});

type CaseBody<Case> = (
  ...values: [...(Case extends readonly unknown[] ? Case : [Case]), TestContext]
) => unknown;

function nameOfCase(name: string, values: readonly unknown[], index: number): string {
  const remaining = [...values];
  return name.replaceAll(/%[sdifjoO#%]|\$(\w+(?:\.\w+)*)/g, (found, path?: string) => {
    if (found === "%#") return String(index);
    if (path === undefined) return found === "%%" ? "%" : format(found, remaining.shift());
    return format(
      "%s",
      path.split(".").reduce((value, key) => Reflect.get(Object(value), key) as unknown, values[0]),
    );
  });
}

async function run({ name = "", ignore = false, fn }: TestDefinition): Promise<void> {
  if (!ignore) pending += 1;
  await nodeTest(name, { skip: ignore }, async (context) => {
    try {
      for (const hook of [...hooks.beforeAll.splice(0), ...hooks.beforeEach]) await hook();
      await fn(toDenoContext(context));
    } finally {
      pending -= 1;
      for (const hook of [...hooks.afterEach, ...(pending === 0 ? hooks.afterAll.splice(0) : [])])
        await hook();
    }
  });
}

function toDenoContext(context: NodeContext): TestContext {
  return {
    name: context.name,
    step: async (...parts: readonly Part[]) => {
      const { name = "", ignore = false, fn } = toDefinition(parts);
      let hasPassed = ignore;
      await context.test(name, { skip: ignore }, async (inner) => {
        await fn(toDenoContext(inner));
        hasPassed = true;
      });
      return hasPassed;
    },
  };
}

/** Normalises the overloads of `Deno.test`, which takes a name, options and a function, separately or in one object. */
function toDefinition(parts: readonly Part[]): TestDefinition {
  const merged = Object.assign(
    {},
    ...parts.map((part) => {
      if (typeof part === "string") return { name: part };
      return typeof part === "function" ? { fn: part } : part;
    }),
  ) as Partial<TestDefinition>;
  const { fn } = merged;
  if (typeof fn !== "function") throw new TypeError("Deno.test needs a function.");
  return { name: fn.name, ...merged, fn };
}
