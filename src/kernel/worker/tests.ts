// Loaded lazily, when a cell imports node:test.
import test, { type TestContext } from "node:test";
import { types } from "node:util";
import { kernel } from "./compatibility/kernel.ts";

type Body = (this: unknown, context: TestContext, done?: (error?: unknown) => void) => unknown;
type Runner = (...args: readonly unknown[]) => unknown;

/** The functions of node:test that take the body of a test. */
const runners = ["test", "it", "describe", "suite", "only", "skip", "todo"];

/**
 * A wrapper of node:test that prints each failure immediately. Node only prints the details when the process exits,
 * which the cell process never does.
 */
export const nodeTest: typeof test = reportingRunner(test as unknown as Runner) as unknown as typeof test;

function reportingRunner(runner: Runner, known = new Map<unknown, Runner>()): Runner {
  const found = known.get(runner);
  if (found) return found;
  const wrapped: Runner = (...args) =>
    runner(
      ...args.map((arg) => (typeof arg === "function" ? reportingBody(arg as Body, testName(args)) : arg)),
    );
  known.set(runner, wrapped);
  const properties = Object.getOwnPropertyDescriptors(runner);
  for (const [name, property] of Object.entries(properties)) {
    if (name === "length" || name === "name" || name === "prototype") continue;
    const isRunner = runners.includes(name) && typeof property.value === "function";
    const value = isRunner ? reportingRunner(property.value as Runner, known) : (property.value as unknown);
    Object.defineProperty(wrapped, name, "value" in property ? { ...property, value } : property);
  }
  return wrapped;
}

function testName([first]: readonly unknown[]): string {
  if (typeof first === "string") return first;
  return typeof first === "function" && first.name !== "" ? first.name : "A test";
}

function reportingBody(body: Body, name: string): Body {
  const wrapped: Body = function (context, done) {
    const report = (error: unknown): void => {
      process.stderr.write(`${name} failed:\n${kernel().describeError(error).traceback.join("\n")}\n`);
    };
    const finish = (error?: unknown): void => {
      if (error !== undefined && error !== null) report(error);
      done?.(error);
    };
    reportSubtests(context);
    try {
      const result: unknown = Reflect.apply(body, this, done ? [context, finish] : [context]);
      if (!types.isPromise(result)) return result;
      return result.catch((error: unknown) => {
        report(error);
        throw error;
      });
    } catch (error) {
      report(error);
      throw error;
    }
  };
  // Node passes the callback only to functions with two parameters.
  return Object.defineProperty(wrapped, "length", { value: body.length });
}

function reportSubtests(context: TestContext): void {
  if (typeof (context as Partial<TestContext> | undefined)?.test !== "function") return;
  const subtest = context.test.bind(context) as Runner;
  Object.defineProperty(context, "test", { value: reportingRunner(subtest), configurable: true });
}
