/** The schema of workshop plan files, and how they are located and stored. */
import * as v from "valibot";
import { gameKinds, wardCount } from "../course/evening/index.ts";
import { parseYaml } from "../platform/files/yaml/index.ts";
import { closestMatch } from "../protocols/core/index.ts";
import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import { notFoundMessage, fileLimits, readText } from "../platform/files/index.ts";
import { courseNotebooks } from "../site/index.ts";
import type { RoomStore } from "./store.ts";

const text = v.pipe(v.string(), v.minLength(1));

const ownQuestion = v.strictObject({
  ask: v.pipe(text, v.maxLength(200)),
  /** Without `choices` or `scale`, the question takes free-text answers. */
  choices: v.optional(v.pipe(v.array(v.pipe(text, v.maxLength(200))), v.minLength(2), v.maxLength(12))),
  /** A rating scale from 1 to this number. */
  scale: v.optional(v.pipe(v.number(), v.integer(), v.minValue(2), v.maxValue(10))),
  /** The labels for the two ends of the scale. */
  ends: v.optional(v.strictTuple([v.pipe(text, v.maxLength(60)), v.pipe(text, v.maxLength(60))])),
  /** Omits participants' names from the exported answers. */
  anonymous: v.optional(v.boolean()),
});

/** The kind of game that the participants play. */
const evening = v.picklist(gameKinds);
const cluster = v.union([
  v.pipe(
    evening,
    v.transform((kind) => ({ evening: kind })),
  ),
  v.strictObject({ evening, wards: v.optional(wardCount) }),
]);

const step = v.strictObject({
  title: v.optional(text),
  minutes: v.pipe(v.number(), v.minValue(1), v.maxValue(600)),
  lesson: v.optional(text),
  section: v.optional(text),
  question: v.optional(v.union([text, ownQuestion])),
  exercise: v.optional(text),
  cluster: v.optional(cluster),
  notes: v.optional(text),
  /** Marks a step that can be skipped if the workshop is running late. */
  optional: v.optional(v.boolean(), false),
});

const file = v.strictObject({
  title: text,
  releases: v.optional(v.boolean(), false),
  steps: v.pipe(v.array(step), v.minLength(1)),
});

type PlanFile = v.InferOutput<typeof file>;
export type StepInFile = v.InferOutput<typeof step>;

export interface ReadPlanFile extends Pick<PlanFile, "title" | "releases"> {
  /** An invalid step is null. */
  readonly steps: readonly (StepInFile | null)[];
  /** A message for each validation error. */
  readonly faults: readonly string[];
}

/** Parses a plan and collects its validation errors. @throws RangeError if it is not valid YAML. */
export function readPlanFile(source: string): ReadPlanFile {
  const { issues = [], output } = v.safeParse(file, parseYaml(source) ?? {});
  const { title = "", releases = false, steps } = output as Partial<PlanFile>;
  const broken = new Set(issues.map(({ path }) => path?.[1]?.key));
  return {
    title,
    releases,
    steps: Array.isArray(steps)
      ? steps.map((entry: StepInFile, index) => (broken.has(index) ? null : entry))
      : [],
    faults: issues.map(describeIssue),
  };
}

/** The expected value of each key and an example, for error messages. */
const keys: Readonly<Record<string, readonly [wanted: string, example: string]>> = {
  title: ["a string (put it in quotes)", "An evening about quorums"],
  steps: ["a list with at least one step, each with a dash", "- { title: Welcome, minutes: 10 }"],
  releases: ["true or false", "true"],
  minutes: ["a number from 1 to 600", "10"],
  lesson: ["the name of a lesson", "01-bmc-meeting"],
  section: ["the anchor at the end of a section’s URL", "more-than-half"],
  question: [
    "the id of a question’s cell, or a question of your own",
    "{ ask: How clear was that?, scale: 5, ends: [foggy, clear], anonymous: true }",
  ],
  exercise: ["the name of an exercise", "quorum"],
  cluster: [
    "free, rules or liar, optionally with the number of nodes (“wards”) from 3 to 227",
    "{ evening: rules, wards: 31 }",
  ],
  notes: ["a string (put it in quotes)", "Ask who would bet on it."],
  optional: ["true or false", "true"],
};
const keysOfPlan = Object.keys(file.entries);
const keysOfStep = Object.keys(step.entries);

function describeIssue(issue: v.BaseIssue<unknown>): string {
  const path = (issue.path ?? []).map(({ key }) => key as string | number);
  const index = path[0] === "steps" && typeof path[1] === "number" ? path[1] : null;
  const key = `${path[index === null ? 0 : 2] ?? "steps"}`;
  const prefix = index === null ? "" : `step ${index + 1}: `;
  const known = index === null ? keysOfPlan : keysOfStep;
  if (!known.includes(key)) {
    const suggestion = closestMatch(key, known);
    return `${prefix}unknown key “${key}”; ${suggestion === null ? `the valid keys are ${known.join(", ")}` : `did you mean “${suggestion}”?`}`;
  }
  const [wanted, example] = keys[key]!;
  if (issue.received === "undefined")
    return `${prefix}“${key}” is missing. Add, for example, “${key}: ${example}”.`;
  return `${prefix}${key} must be ${wanted}, for example “${key}: ${example}”.`;
}

/** The folder of built-in plans. */
const plansFolder = join(courseNotebooks, "plans");

export interface PlanText {
  /** The name to use in messages. */
  readonly name: string;
  readonly text: string;
  /** Null for a built-in plan. */
  readonly path: string | null;
}

export interface ListedPlan extends PlanText {
  readonly title: string;
  readonly minutes: number;
}

/** The built-in plans, from the shortest to the longest. */
export async function builtInPlans(): Promise<readonly ListedPlan[]> {
  const files = (await readdir(plansFolder)).filter((file) => file.endsWith(".yaml"));
  const plans = await Promise.all(
    files.map(async (file) => {
      const text = await readText(join(plansFolder, file));
      const { title, steps } = readPlanFile(text);
      return {
        name: basename(file, ".yaml"),
        text,
        path: null,
        title,
        minutes: steps.reduce((sum, step) => sum + (step?.minutes ?? 0), 0),
      };
    }),
  );
  return plans.toSorted((a, b) => a.minutes - b.minutes);
}

/** Loads a plan given its path or the name of a built-in plan. @throws RangeError if it does not exist. */
export async function planText(wanted: string): Promise<PlanText> {
  const isName = /^[\w-]+$/.test(wanted);
  const plans = isName ? await builtInPlans() : [];
  const plan = plans.find(({ name }) => name === wanted);
  if (plan) return plan;
  if (existsSync(wanted))
    return { name: basename(wanted), text: await readText(wanted, fileLimits.plan), path: resolve(wanted) };
  if (!isName) throw new RangeError(notFoundMessage("File", wanted));
  const names = plans.map(({ name }) => name);
  const suggestion = closestMatch(wanted, names);
  throw new RangeError(
    `Unknown plan ${wanted}.${suggestion === null ? "" : ` Did you mean ${suggestion}?`} Use one of ${names.join(", ")}, or the path of your own plan.`,
  );
}

/** The plan stored by the previous start, which is reused if none is given. */
export async function loadStoredPlan(store: RoomStore): Promise<PlanText | null> {
  const stored = store.getSetting("plan");
  if (stored === undefined) return null;
  const plan = JSON.parse(stored) as PlanText;
  // Prefer the file to the stored copy, since the instructor may have edited it.
  return plan.path !== null && existsSync(plan.path)
    ? { ...plan, text: await readText(plan.path, fileLimits.plan) }
    : plan;
}

export function storePlan(store: RoomStore, { name, text, path }: PlanText): void {
  store.setSetting("plan", JSON.stringify({ name, text, path }));
}
