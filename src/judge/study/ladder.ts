// The browser loads this module too, so do not import Node's modules here.
import { maximumOf, worthOf, type AnyExercise, type Scale, type StageProgress } from "../core/index.ts";

/** A stage of a project, as it is listed before it has been run. */
export interface StageSummary {
  readonly name: string;
  /** 0 for a stage that counts only towards the last quarter. */
  readonly points: number;
  readonly isBonus?: true;
}

/** The stages of a project, followed by its bonus stage. Any other exercise has none. */
export function stagesOf(exercise: AnyExercise, scale: Scale = {}): readonly StageSummary[] {
  const { isStaged, cases, bonus } = exercise;
  if (isStaged !== true) return [];
  const weights = cases.map(({ points }, index) => scale.weights?.[index] ?? points);
  const worth = worthOf(weights, scale.of ?? maximumOf(exercise));
  return [
    ...cases.map(({ name }, index) => ({ name, points: worth[index]! })),
    ...(bonus ? [{ name: bonus.name, points: 0, isBonus: true as const }] : []),
  ];
}

export interface StageResult {
  readonly name: string;
  readonly outcome: "passed" | "failed" | "not run";
}

/** A stage with what is known about it so far. */
export interface Rung extends StageSummary {
  readonly state: StageResult["outcome"] | "optional" | "running" | "waiting";
  /** The part of a running stage that is done, from 0 to 1. */
  readonly share: number;
  /** For a stage that has no result yet, what came of its saved failure. */
  readonly note: string | null;
}

/** @param progress what a running check has reported so far, or null if no check is running. */
export function ladderOf(
  stages: readonly StageSummary[],
  results: readonly StageResult[],
  progress: readonly StageProgress[] | null,
): readonly Rung[] {
  return stages.map((stage, index) => {
    const result = results.find(({ name }) => name === stage.name)?.outcome;
    const outcome = result === "failed" && stage.isBonus ? "optional" : result;
    const news = outcome === undefined ? (progress?.filter((one) => one.stage === stage.name) ?? []) : [];
    const stillFails = news.find((one) => "stillFails" in one)?.stillFails;
    return {
      ...stage,
      state: outcome ?? (progress !== null && index === results.length ? "running" : "waiting"),
      share: news.findLast((one) => "share" in one)?.share ?? 0,
      note: stillFails === undefined ? null : `the saved run ${stillFails ? "still fails" : "now passes"}`,
    };
  });
}

export const rungSigns: Readonly<Record<Rung["state"], string>> = {
  passed: "✓",
  failed: "✗",
  "not run": "–",
  optional: "○",
  running: "▸",
  waiting: "·",
};

export function rungText({ name, isBonus, state, share, note }: Rung): string {
  const remarks = [
    ...(isBonus ? ["bonus"] : []),
    ...(state === "running" ? [`${Math.round(share * 100)}%`] : []),
    ...(note === null ? [] : [note]),
  ];
  return `${rungSigns[state]} ${name}${remarks.length === 0 ? "" : ` (${remarks.join(", ")})`}`;
}
