import type { Finding } from "./exercise.ts";
import { Misbehaviour } from "./subject.ts";
import type { Transcript } from "./transcript.ts";

/** How a violation is explained to the student. */
export interface Explanation {
  /** What happened, with every fact that decides it. */
  readonly sentence: string;
  /** What the last call should have returned. If several answers are allowed, it describes all of them. */
  readonly expected: string;
  /** Replaces the check's reason, where that does not fit this violation. */
  readonly why?: string;
}

interface Violation {
  readonly rule: string;
  readonly isHarm: boolean;
  /** Only a recorded trial has one. */
  readonly finding: Finding | null;
}

/** One generated input, played against a solution: which rules it tested, and which of them it found violated. */
export class Trial {
  readonly checked = new Set<string>();
  readonly violations: Violation[] = [];
  /** The call that gave no valid answer, and so ended the trial. */
  fault: { readonly call: string; readonly error: Misbehaviour } | null = null;
  /** Null unless the trial is recorded for the feedback, which most trials are not. */
  readonly #transcript: Transcript | null;
  #lastCall = "";

  constructor(transcript: Transcript | null) {
    this.#transcript = transcript;
  }

  /** Tests a rule of the contract, and returns `holds`. Call it whenever the rule applies, also if it holds. */
  check(rule: string, holds: boolean, explain: () => Explanation): boolean {
    return this.#test(rule, holds, false, explain);
  }

  /**
   * Tests a safety invariant of the whole system, such as agreement, on a run that could really happen. A violation makes the
   * solution unsafe. A rule that merely serves the invariant belongs in {@link check}.
   */
  invariant(rule: string, holds: boolean, explain: () => Explanation): boolean {
    return this.#test(rule, holds, true, explain);
  }

  /** Records that the input has put a rule to the test, where the solution's answer leaves nothing to check. */
  covers(rule: string): void {
    this.checked.add(rule);
  }

  /** Adds a comment to the printed calls, for an event that is not a call: a crash, or a value being chosen. */
  note(text: () => string): void {
    this.#transcript?.note(text());
  }

  /** Adds a declaration to the printed calls, for an argument that the port supplies, such as a function. */
  define(source: string): void {
    this.#transcript?.define(source);
  }

  /** Leaves a field that the exercise is not about out of the quoted result. */
  omit(field: string): void {
    this.#transcript?.omit(field);
  }

  /** Makes calls that only observe the state. They are printed only if a violation is found inside `observe`. */
  probe<Result>(observe: () => Result): Result {
    const length = this.#transcript?.length ?? 0;
    const result = observe();
    this.#transcript?.truncate(length);
    return result;
  }

  #test(rule: string, holds: boolean, isHarm: boolean, explain: () => Explanation): boolean {
    this.checked.add(rule);
    if (holds || this.violates(rule, isHarm)) return holds;
    const finding = this.#transcript && findingOf(explain(), this.#transcript);
    this.violations.push({ rule, isHarm, finding });
    return false;
  }

  /** The module, with its calls recorded. */
  watching<Calls extends object>(module: Calls): Calls {
    const calls = this.#transcript?.recording(module) ?? module;
    const watched: Record<string, unknown> = {};
    for (const [name, call] of Object.entries(calls) as [string, (...args: unknown[]) => unknown][]) {
      watched[name] = (...args: unknown[]): unknown => {
        this.#lastCall = name;
        return call(...args);
      };
    }
    return watched as Calls;
  }

  endWith(error: Misbehaviour): void {
    this.fault = { call: this.#lastCall, error };
  }

  violates(rule: string, needsHarm: boolean): boolean {
    return this.violations.some((one) => one.rule === rule && (one.isHarm || !needsHarm));
  }

  /** The worst violation of a rule that this trial violates. */
  finding(rule: string): Finding {
    const own = this.violations.filter((one) => one.rule === rule);
    const { finding, isHarm } = own.find((one) => one.isHarm) ?? own[0]!;
    const first = this.violations[0]!.rule;
    return {
      ...(finding ?? { sentence: `The rule "${rule}" is violated.` }),
      ...(isHarm && { costs: "half" }),
      rules: { violated: rule, first },
    };
  }

  /** The fault that ended this trial, with the calls that lead to it. */
  faultWithCalls(): Misbehaviour {
    const { error } = this.fault!;
    if (this.#transcript === null) return error;
    return new Misbehaviour(error.kind, error.message, { cause: error, calls: this.#transcript.lines() });
  }
}

function findingOf({ sentence, expected, why }: Explanation, transcript: Transcript): Finding {
  return { sentence, ...(why !== undefined && { why }), calls: transcript.lines(expected) };
}
