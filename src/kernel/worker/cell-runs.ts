/**
 * Runs cells on the cell thread, and reports their outcomes to the kernel.
 *
 * Cells from different subshells interleave at each `await`. A cell ends either by itself or through an interrupt (see
 * watchdog/interrupter.ts). A cell that is awaiting is simply reported as interrupted, and whatever it started is
 * cancelled (see stopping.ts). A busy cell is terminated by V8, and that termination can arrive late, when the thread
 * is already running the kernel's own code.
 *
 * Invariant: each cell has exactly one outcome. The first outcome removes the cell from `#running`, so a later one
 * is ignored, and a termination that is still pending is absorbed before the outcome is sent.
 */

import { setImmediate as nextTurn } from "node:timers/promises";
import { Session, type Runtime } from "node:inspector";
import { promiseHooks } from "node:v8";
import type { FromWatchdogToCells } from "../watchdog/protocol.ts";
import { installCustomInspect } from "./compatibility/kernel.ts";
import { asCell, CellLifetimes, CellScope, type Cleanup, asNoCell } from "./current-cell.ts";
import { renderSettled } from "./display/render.ts";
import type { Displays } from "./display/show.ts";
import { reportError, sendToKernel } from "./kernel-link.ts";
import { startStopwatch, type ProgressBars } from "./progress.ts";
import { interrupted, plainError, type Cell, type CellId, type Outcome, kernelGlobal } from "./protocol.ts";
import { missingModuleIn, preflight } from "./preflight.ts";
import type { Reruns } from "./reruns.ts";
import { RunningCells } from "./running-cells.ts";
import { describeError, scriptName, scripts } from "./stack.ts";
import { AsyncTerminator, cleanUp, installTimers } from "./stopping.ts";
import { keysAt } from "./value-keys.ts";

export class CellRuns {
  readonly runningCells = new RunningCells();
  readonly lifetimes = new CellLifetimes((cellIds) => {
    for (const id of cellIds) scripts.forget(scriptName({ id }));
    sendToKernel({ kind: "finalized", cellIds });
  });
  readonly #repl = new ReplSession();
  readonly #terminator = new AsyncTerminator();
  readonly #displays: Displays;
  readonly #bars: ProgressBars;
  readonly #reruns: Reruns | undefined;
  /** Cells whose outcome is not reported yet, at most one per shell. */
  readonly #running = new Map<number, CellScope>();
  /** For each shell, the cleanups that its interrupted cell left pending. */
  readonly #cleanups = new Map<number, Cleanup[]>();
  /** The cell whose timer or other callback is running. The cell itself may have finished. */
  #callbackScope: CellScope | undefined;

  constructor(displays: Displays, bars: ProgressBars, reruns: Reruns | undefined) {
    this.#reruns = reruns;
    this.#displays = displays;
    this.#bars = bars;
    installTimers({
      isStopping: (scope) => this.runningCells.isTerminating(scope),
      onCallback: (scope) => (this.#callbackScope = scope),
    });
  }

  newScope(cell: CellId): CellScope {
    const scope = new CellScope(cell);
    this.lifetimes.track(scope, cell.id);
    return scope;
  }

  async run(cell: Cell): Promise<void> {
    const scope = this.newScope(cell);
    this.#running.set(cell.id, scope);
    if (!cell.isCleanup) this.#cleanups.delete(cell.shell);
    const outcome = await asCell(scope, async () => {
      this.runningCells.begin(scope);
      if (cell.isCleanup) return cleanUp(this.#cleanups.get(cell.shell) ?? []);
      const toRun = this.#reruns ? this.#reruns.begin(cell) : cell;
      return toRun ? this.#execute(toRun, scope) : unknownRerun;
    }).catch(toFailure);
    this.#report(cell.id, outcome);
  }

  onWatchdogMessage(message: FromWatchdogToCells): void {
    if (message.kind === "interrupt") this.#report(message.cellId, { kind: "error", error: interrupted });
    else if (message.kind === "ping") this.runningCells.answerPing(message.serial);
    else if (this.#callbackScope) {
      const scope = this.#callbackScope;
      this.#callbackScope = undefined;
      const cleanups = this.#stop(scope);
      // No cell is running, so nothing waits for the cleanups.
      asCell(this.newScope(scope), () => void cleanUp(cleanups));
    }
  }

  keysAt(path: readonly string[], prefix: string): readonly string[] {
    return keysAt(this.#repl.session, path, prefix);
  }

  isRunning(cellId: number): boolean {
    return this.#running.has(cellId);
  }

  /**
   * Fails a cell that is waiting for something that can never happen.
   *
   * @returns false if the cell is not running.
   */
  fail(cellId: number, error: unknown): boolean {
    if (!this.isRunning(cellId)) return false;
    this.#report(cellId, toFailure(error));
    return true;
  }

  /** Cancels everything that the cell has started, or at least silences its output. */
  #stop(scope: CellScope): Cleanup[] {
    this.#bars.interruptCell(scope.id);
    this.#terminator.watch();
    return scope.stop();
  }

  async #execute(cell: Cell, scope: CellScope): Promise<Outcome> {
    scripts.remember(scriptName(cell), cell);
    if (cell.source.includes("Deno.customInspect")) installCustomInspect();
    const refusal = preflight(cell, this.#repl.session);
    if (refusal) return refusal;
    const stopwatch = cell.isTimed ? startStopwatch() : undefined;
    const evaluation = await this.#evaluate(cell, scope);
    if (stopwatch) process.stdout.write(stopwatch());
    if (evaluation.kind === "thrown") this.#bars.failCell(cell.id);
    if (evaluation.kind === "terminated") {
      // The termination has already arrived, so there is none left to absorb.
      this.runningCells.end(scope);
      return { kind: "error", error: interrupted };
    }
    await this.#displays.whenShown(cell.id);
    // Node reports a rejection that nobody handles only at the end of a turn, and a run may end with this cell.
    await asNoCell(nextTurn);
    if (evaluation.kind === "thrown")
      return missingModuleIn(cell, evaluation.error) ?? toFailure(evaluation.error);
    const { bundle, failure } =
      cell.endsInExpression && evaluation.value !== undefined ? await renderSettled(evaluation.value) : {};
    if (failure) reportRenderError(failure.error);
    const expressions: Record<string, Outcome> = {};
    for (const [name, expression] of Object.entries(cell.expressions))
      expressions[name] = await this.#execute(expression, scope);
    return { kind: "ok", ...(bundle && { value: bundle }), expressions };
  }

  /**
   * Evaluates a cell and disposes of its resources as `using` would: an error in the cell and an error during disposal
   * are combined into a SuppressedError.
   */
  async #evaluate(cell: Cell, scope: CellScope): Promise<Evaluation> {
    const evaluation = await this.#repl.evaluate(cell);
    if (evaluation.kind === "terminated") return evaluation;
    try {
      await scope.resources.dispose();
      return evaluation;
    } catch (error) {
      if (evaluation.kind === "value") return { kind: "thrown", error };
      return { kind: "thrown", error: new SuppressedError(error, evaluation.error) };
    }
  }

  /**
   * Reports a cell's outcome, unless one was already reported. If a late termination hits this method, the watchdog
   * repeats its interrupt.
   */
  #report(cellId: number, outcome: Outcome): void {
    const scope = this.#running.get(cellId);
    if (!scope) return;
    const cleanups = this.#cleanups.get(scope.shell) ?? [];
    if (outcome.kind === "error" && outcome.error === interrupted) {
      for (const cleanup of this.#stop(scope)) cleanups.push(cleanup);
      this.#cleanups.set(scope.shell, cleanups);
    }
    if (this.runningCells.end(scope)) this.#repl.absorbTermination();
    this.#reruns?.end(cellId);
    sendToKernel({
      kind: "done",
      cellId,
      outcome: { ...outcome, ...(cleanups.length > 0 && { hasCleanups: true }) },
    });
    this.#running.delete(cellId);
    this.runningCells.reportEnd(scope);
  }
}

const unknownRerun: Outcome = {
  kind: "error",
  error: plainError(
    "NotRun",
    "The kernel no longer knows this cell. Run the cells above, and then this one.",
  ),
};

function toFailure(error: unknown): Outcome {
  return { kind: "error", error: describeError(error) };
}

/** Reports a failure of a value's display method, after which the value is shown as plain text. */
export const reportRenderError = (error: unknown): void =>
  reportError("The value's display method failed.", error);

type Evaluation =
  | { readonly kind: "value"; readonly value: unknown }
  | { readonly kind: "thrown"; readonly error: unknown }
  /** V8 terminated the script. */
  | { readonly kind: "terminated" };

/**
 * Runs scripts in V8's REPL mode, which allows top-level await and redeclarations. It uses an inspector session on this
 * thread, since V8 cannot terminate a script that a remote session evaluates.
 */
class ReplSession {
  readonly session = new Session();
  /** Used to convert inspector handles to values: the inspector passes the object to a function that stores it here. */
  #received: unknown;
  readonly #receiver: string;
  /**
   * The promise of each running script. In some releases of Node, the inspector holds it only weakly, and aborts the
   * process if it is collected before the script's result has been reported.
   */
  readonly #promises = new Map<Cell, Promise<unknown>>();

  constructor() {
    this.session.connect();
    this.#receiver = this.#handleOf((value: unknown) => {
      this.#received = value;
    });
  }

  async evaluate(cell: Cell): Promise<Evaluation> {
    // The tagged template tracks the script's lifetime (see `CellLifetimes`).
    const directive = `"use strict";`;
    const tracked = `${directive} ${kernelGlobal}.trackScript\`${cell.id}\`;${cell.code.slice(directive.length)}`;
    const expression = `${tracked}\n//# sourceURL=${scriptName(cell)}`;
    const objectGroup = scriptName(cell);
    const { promise, resolve } = Promise.withResolvers<Evaluation>();
    // Node's types do not include replMode.
    const options: Runtime.EvaluateParameterType & { readonly replMode: boolean } = {
      expression,
      objectGroup,
      replMode: true,
      awaitPromise: true,
    };
    // The first promise that the script creates is its own result promise.
    const stopWatching = promiseHooks.onInit((created) => {
      this.#promises.set(cell, created);
      stopWatching();
    }) as () => void;
    this.session.post("Runtime.evaluate", options, (failure, response) => {
      if (failure) resolve({ kind: "terminated" });
      else if (!response.exceptionDetails) resolve({ kind: "value", value: this.#valueOf(response.result) });
      else resolve({ kind: "thrown", error: this.#thrownValue(response.exceptionDetails) });
    });
    stopWatching();
    const evaluation = await promise;
    this.#promises.delete(cell);
    // The cell's reply does not need to wait for this.
    asNoCell(() => setImmediate(() => this.session.post("Runtime.releaseObjectGroup", { objectGroup })));
    return evaluation;
  }

  /**
   * Runs a harmless script for a pending termination to hit, so that it cannot hit the kernel's own code. The script ends
   * by itself after 50 ms, in case the termination has already hit one of the cell's timers.
   */
  absorbTermination(): void {
    const expression = "for (const start = Date.now(); Date.now() - start < 50; );";
    this.session.post("Runtime.evaluate", { expression });
  }

  #thrownValue(details: Runtime.ExceptionDetails): unknown {
    return details.exception ? this.#valueOf(details.exception) : new Error(details.text);
  }

  #valueOf(handle: Runtime.RemoteObject): unknown {
    const { objectId, value, unserializableValue } = handle;
    if (objectId === undefined && unserializableValue === undefined) return value;
    const argument = objectId === undefined ? { unserializableValue } : { objectId };
    this.session.post("Runtime.callFunctionOn", {
      objectId: this.#receiver,
      functionDeclaration: "function (value) { this(value); }",
      arguments: [argument],
    });
    const received = this.#received;
    this.#received = undefined;
    return received;
  }

  #handleOf(target: (value: unknown) => void): string {
    const slot = Symbol.for("kernel.receiver");
    Reflect.set(globalThis, slot, target);
    let handle: string | undefined;
    this.session.post(
      "Runtime.evaluate",
      { expression: `globalThis[Symbol.for("kernel.receiver")]` },
      (_, response) => {
        handle = response.result.objectId;
      },
    );
    Reflect.deleteProperty(globalThis, slot);
    if (handle === undefined) throw new Error("The inspector returned no object id.");
    return handle;
  }
}
