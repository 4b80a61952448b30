import { computed, signal, type Signal } from "@preact/signals";
import type { StageProgress } from "../../../judge/core/index.ts";
import type { Exercise, ExerciseProgress, JudgedCase } from "../../host/exercises.ts";
import type { PageHost } from "../../host/host.ts";
import type { Language, TypeProblem } from "../../host/kernel.ts";
import { forgetReport, loadReport, storeReport, type JudgedSolution } from "./last-report.ts";
import { SolutionText } from "./solution.ts";

interface RunningCheck {
  readonly kind: "running";
  /** The checks judged so far. */
  readonly cases: readonly JudgedCase[];
  /** What the stages of a project have reported so far. */
  readonly progress: readonly StageProgress[];
}

export type CheckState =
  | { readonly kind: "none" }
  | RunningCheck
  | { readonly kind: "failed"; readonly message: string };

/** The step of a failing run that the learner is viewing. */
export interface ViewedStep {
  /** The number of steps taken. */
  readonly step: number;
  /** The line of the solution that sent this step's message, or null if unknown. */
  readonly line: number | null;
}

/** A text shown as a diff against the learner's solution. */
export interface ComparedText {
  readonly title: string;
  readonly text: string;
  /** Whether it is one of the learner's earlier attempts, which can be restored. */
  readonly isAttempt: boolean;
}

export interface ExerciseProps {
  readonly model: ExerciseModel;
}

/** The state of an open exercise. */
export class ExerciseModel {
  readonly exercise: Exercise;
  readonly solution: SolutionText;
  readonly language: Language;
  readonly progress: Signal<ExerciseProgress>;
  readonly check = signal<CheckState>({ kind: "none" });
  /** The latest report. It stays visible while the next check runs. */
  readonly answer = signal<JudgedSolution | null>(null);
  /** The first type error in the current text, or null if none is known. */
  readonly typeError = signal<TypeProblem | null>(null);
  readonly other = signal<ComparedText | null>(null);
  readonly viewedStep = signal<ViewedStep | null>(null);
  /** The index of the expanded hint. */
  readonly openHint = signal<number | null>(null);
  /** An offset in the text, in code units, to which the editor should move the cursor. */
  readonly requestedOffset = signal<number | null>(null);
  /** A dismissible error message. */
  readonly message = signal<string | null>(null);
  readonly #host: PageHost;
  /** Aborts the latest check when another one supersedes it. */
  #latest = new AbortController();

  constructor(host: PageHost, exercise: Exercise) {
    this.#host = host;
    this.exercise = exercise;
    this.language = this.#trackTypeErrors(host.solutionLanguage(exercise.slug));
    this.progress = signal(exercise.progress);
    this.solution = new SolutionText(host, exercise);
    this.#try(this.solution.saver.recover());
    if (exercise.stages) this.answer.value = loadReport(exercise);
    // Once the text is saved, clear a failure that was caused by not being able to save it.
    this.solution.saver.state.subscribe(({ kind }) => {
      if (kind === "saved" && this.check.peek().kind === "failed") this.check.value = { kind: "none" };
    });
  }

  /** Whether the latest check has failed a project or found a failing run, so that the page is laid out as a debugger. */
  readonly isDebugging = computed<boolean>(() => {
    const report = this.answer.value?.report;
    if (report === undefined) return false;
    if (this.exercise.stages === undefined)
      return report.kind === "judged" && report.cases.some(({ run }) => run !== null);
    return report.kind === "not judged" || report.points < report.of;
  });

  /** The line to highlight for the current step. Null once the text differs from the one that was judged. */
  readonly highlightedLine = computed<number | null>(() => {
    const isSame = this.answer.value?.text === this.solution.text.value;
    return isSame ? (this.viewedStep.value?.line ?? null) : null;
  });

  /** The next hint to offer: one that fits a failing check, or else the first unopened one. Null if all are open. */
  readonly nextHint = computed<number | null>(() => {
    const { hints } = this.progress.value;
    const report = this.answer.value?.report;
    const relevant =
      report?.kind === "judged" ? groupFailures(report.cases).map(({ cause }) => cause.hint) : [];
    const all = this.exercise.hints.map((_, index) => index);
    return (
      [...relevant, ...all].find(
        (index) => index !== null && all.includes(index) && !hints.includes(index),
      ) ?? null
    );
  });

  /** Saves the text and judges it. With a seed, a project gets the longer search. */
  async judge(longerSeed?: number): Promise<void> {
    this.#latest.abort();
    const { signal } = (this.#latest = new AbortController());
    let running: RunningCheck = { kind: "running", cases: [], progress: [] };
    const update = (change: Partial<RunningCheck>): void => {
      if (!signal.aborted) this.check.value = running = { ...running, ...change };
    };
    update({});
    try {
      const isSaved = await this.solution.save();
      if (signal.aborted) return;
      if (!isSaved) throw new Error(whyUnsaved(this.solution));
      const text = this.solution.text.peek();
      // Request the type errors here, since an off-screen editor does not. The judge runs even if this request fails.
      void this.language.problems(text);
      const { report, progress } = await this.#host.check(this.exercise.slug, {
        signal,
        longerSeed,
        judged: (check) => update({ cases: [...running.cases, check] }),
        onProgress: (news) => update({ progress: [...running.progress, news] }),
      });
      if (signal.aborted) return;
      const hints = [...new Set([...progress.hints, ...this.progress.peek().hints])];
      this.progress.value = { ...progress, hints };
      this.check.value = { kind: "none" };
      this.viewedStep.value = null;
      this.openHint.value = null;
      this.answer.value = { report, text };
      if (this.exercise.stages) storeReport(this.exercise, { report, text }, progress.attempts);
    } catch (error) {
      if (!signal.aborted) this.check.value = { kind: "failed", message: (error as Error).message };
    }
  }

  showHint(index: number): void {
    const before = this.progress.peek();
    this.openHint.value = index;
    if (before.hints.includes(index)) return;
    this.progress.value = { ...before, hints: [...before.hints, index] };
    this.#try(this.#host.noteHint(this.exercise.slug, index));
  }

  /** Replaces the solution with the stub or an earlier attempt. */
  replaceText(text: string): void {
    const replace = async (): Promise<void> => {
      this.#latest.abort();
      await this.solution.replace(text);
      this.check.value = { kind: "none" };
      this.answer.value = null;
      if (this.exercise.stages) forgetReport(this.exercise);
      this.viewedStep.value = null;
      this.other.value = null;
    };
    this.#try(replace());
  }

  /** Shows a diff against the reference solution or an earlier attempt. */
  compare(source: "reference" | { readonly attempt: string }): void {
    const { slug } = this.exercise;
    const load = async (): Promise<void> => {
      this.other.value =
        source === "reference"
          ? { title: "The reference solution", text: await this.#host.reference(slug), isAttempt: false }
          : { title: source.attempt, text: await this.#host.attempt(slug, source.attempt), isAttempt: true };
    };
    this.#try(load());
  }

  close(): void {
    this.#latest.abort();
    this.solution.saver.stop();
  }

  /** Wraps the language service so that the editor's requests for type errors also update `typeError`. */
  #trackTypeErrors(language: Language): Language {
    let latest: { readonly text: string; readonly answer: ReturnType<Language["problems"]> } | undefined;
    const ask = async (text: string): ReturnType<Language["problems"]> => {
      const problems = await language.problems(text).catch(() => null);
      // The compiler returns null while it is starting, so do not cache that result.
      if (problems === null) latest = undefined;
      else if (text === this.solution.text.peek())
        this.typeError.value = problems.toSorted((a, b) => a.from - b.from)[0] ?? null;
      return problems;
    };
    return {
      complete: async (...asked) => language.complete(...asked),
      inspect: async (...asked) => language.inspect(...asked),
      problems: async (text) => {
        // A host may answer only the latest of several requests, so the editor and `judge` share one request per text.
        if (latest?.text !== text) latest = { text, answer: ask(text) };
        return latest.answer;
      },
    };
  }

  #try(work: Promise<void>): void {
    work.catch((error: Error) => (this.message.value = error.message));
  }
}

function whyUnsaved({ saver: { state } }: SolutionText): string {
  const { kind, ...rest } = state.peek();
  if (kind === "conflict") return "There are two versions of your solution. Choose one first.";
  return `Your solution could not be saved: ${"message" in rest ? rest.message : "try again."}`;
}

/** A group of failing checks that probably share one bug. */
export interface Finding {
  /** The check that shows the bug best. */
  readonly cause: JudgedCase;
  /** The checks that probably fail for the same reason. */
  readonly related: readonly JudgedCase[];
}

/** Groups the failing checks by cause. The first group is the one to fix first. */
export function groupFailures(cases: readonly JudgedCase[]): readonly Finding[] {
  const failed = cases.filter(({ outcome }) => outcome === "failed");
  const isCause = ({ followsFrom }: JudgedCase): boolean => !failed.some(({ name }) => name === followsFrom);
  return failed
    .filter(isCause)
    .map((cause) => ({ cause, related: failed.filter(({ followsFrom }) => followsFrom === cause.name) }));
}
