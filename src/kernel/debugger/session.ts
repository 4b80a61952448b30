import { setTimeout as sleep } from "node:timers/promises";
import type { Protocol } from "devtools-protocol";
import { log } from "../host/log.ts";
import type { Position } from "../worker/protocol.ts";
import { Breakpoints } from "./breakpoints.ts";
import { DebugRequestError, threadId } from "./dap.ts";
import { userFrames, isUncaught, type Frame } from "./frames.ts";
import { type Inspector, type InspectorEvent, objectGroup } from "./inspector.ts";
import { functionDeclarationsIn, toPosition, skippedScripts, type Scripts } from "./scripts.ts";
import type { Variables } from "./variables.ts";

type Paused = Protocol.Debugger.PausedEvent;
type Step = "stepOver" | "stepInto" | "stepOut";

/** The body of DAP's `stopped` event, plus the exception if there is one. */
interface StopReason {
  readonly reason: "breakpoint" | "step" | "pause" | "exception";
  readonly description: string;
  readonly exception?: Protocol.Runtime.RemoteObject;
  readonly hitBreakpointIds?: readonly number[];
}

/** The state of the cell thread while it is paused. */
interface Stop extends StopReason {
  readonly paused: Paused;
  readonly frames: readonly Frame[];
}

/** A global that exists while a debugger is attached, so that a cell's time limits need not count a pause as a hang. */
export const debuggingFlag = `globalThis[Symbol.for("paxoslab.debugging")]`;

/** The parts of the debugger that a session uses. */
interface Debuggee {
  readonly inspector: Inspector;
  readonly scripts: Scripts;
  readonly variables: Variables;
  /** Sends an event of the Debug Adapter Protocol. */
  publish(event: string, body: object): void;
}

/** The interval between repeated pause requests to V8, in milliseconds, and their maximum number. */
const pauseInterval = 50;
const pauseAttempts = 20;

/** The maximum depth of V8's async stack traces. */
const asyncDepth = 16;

/** A client's debug session, from attach to disconnect. */
export class DebugSession {
  readonly breakpoints: Breakpoints;
  /** Set while a cell is paused. */
  stop: Stop | undefined;
  readonly #debuggee: Debuggee;
  readonly #inspector: Inspector;
  readonly #isJustMyCode: boolean;
  #exceptionFilters: readonly string[] = [];
  /** Caches {@link functionDeclarationsIn} by cell path. */
  readonly #declarations = new Map<string, (position: Position) => boolean>();
  #step: { readonly kind: Step; readonly from: StepLocation } | undefined;
  #isPauseRequested = false;
  /** Incremented whenever V8 pauses or resumes, to detect a stale pause. */
  #pauses = 0;
  /** Resolves when the breakpoints of the last loaded file are set. */
  #whenBreakpointsSet: Promise<void> = Promise.resolve();

  /** @param isJustMyCode whether stepping skips packages. */
  constructor(debuggee: Debuggee, isJustMyCode: boolean) {
    this.#debuggee = debuggee;
    this.#inspector = debuggee.inspector;
    this.#isJustMyCode = isJustMyCode;
    this.breakpoints = new Breakpoints(debuggee.inspector, debuggee.scripts);
  }

  /** Enables V8's debugger. Call this again when the cell process has been replaced. */
  async start(): Promise<void> {
    this.#inspector.open();
    await this.#inspector.post("Debugger.enable");
    await this.#inspector.post("Runtime.evaluate", { expression: `${debuggingFlag} = true`, silent: true });
    await this.#inspector.post("Debugger.setAsyncCallStackDepth", { maxDepth: asyncDepth });
    await this.#inspector.post("Debugger.setBlackboxPatterns", {
      patterns: skippedScripts(this.#isJustMyCode),
    });
    await this.setExceptionFilters(this.#exceptionFilters);
    await this.breakpoints.setAgain();
  }

  /** @throws DebugRequestError */
  frame(id: number): Frame {
    const frame = this.stop?.frames.find((candidate) => candidate.id === id);
    if (frame) return frame;
    throw new DebugRequestError("This frame is no longer valid, since the cell has resumed.");
  }

  /** @param filters "all", "uncaught", both or none. */
  async setExceptionFilters(filters: readonly string[]): Promise<void> {
    this.#exceptionFilters = filters;
    // After an await, V8 cannot tell which errors a cell leaves uncaught. It therefore pauses at all of them, and
    // `#matchesFilters` decides whether to stop.
    await this.#inspector.post("Debugger.setPauseOnExceptions", {
      state: filters.length > 0 ? "all" : "none",
    });
  }

  /**
   * Resumes the paused cell, for one step or until the next breakpoint.
   *
   * @throws DebugRequestError
   */
  resume(action: Step | "resume"): void {
    if (!this.stop) throw new DebugRequestError("No cell is paused.");
    const [top] = this.stop.frames;
    if (action !== "resume") this.#step = top && { kind: action, from: stepLocation(this.stop.paused, top) };
    // Do not await the response, since the process may exit first.
    this.#inspector.notify(`Debugger.${action}`);
  }

  /** Pauses the running code, or else the next code that runs. Resolves before the pause. */
  async pause(): Promise<void> {
    this.#isPauseRequested = true;
    await this.#inspector.post("Debugger.pause");
    this.#keepPausing().catch(log);
  }

  /** Repeats the pause request, which V8 drops if the thread is in blackboxed code at that moment. */
  async #keepPausing(): Promise<void> {
    for (let attempt = 1; attempt < pauseAttempts; attempt++) {
      await sleep(pauseInterval, undefined, { ref: false });
      if (!this.#isPauseRequested) return;
      this.#inspector.notify("Debugger.pause");
    }
  }

  onEvent({ method, params }: InspectorEvent): void {
    if (method === "Debugger.paused") this.#onPaused(params).catch(log);
    else if (method === "Debugger.resumed") this.#onResumed();
    else if (method === "Debugger.scriptParsed") {
      const script = this.#debuggee.scripts.add(params);
      if (script?.isCell === false)
        this.#whenBreakpointsSet = this.#onFileLoaded(script.source.path).catch(log);
    }
  }

  /** Resets the session after the cell thread has exited. */
  forgetThread(): void {
    this.#isPauseRequested = false;
    this.#step = undefined;
    this.#onResumed();
    this.breakpoints.forgetThread();
  }

  async #onFileLoaded(path: string): Promise<void> {
    for (const breakpoint of await this.breakpoints.fileLoaded(path)) {
      this.#debuggee.publish("breakpoint", { reason: "changed", breakpoint });
    }
  }

  async #onPaused(paused: Paused): Promise<void> {
    if (paused.reason === "instrumentation") {
      // A compiled file is about to run; its breakpoints must be set first.
      await this.#whenBreakpointsSet;
      return this.#inspector.notify("Debugger.resume");
    }
    const pause = (this.#pauses += 1);
    const isException = paused.reason === "exception" || paused.reason === "promiseRejection";
    const stopsAtException = isException && (await this.#matchesFilters(paused));
    // The watchdog may have resumed the thread in the meantime.
    if (pause !== this.#pauses) return;
    const frames = userFrames(paused, this.#debuggee.scripts);
    const decision =
      this.#atBreakpoint(paused) ??
      (isException
        ? atException(paused, stopsAtException && frames.length > 0)
        : this.#decideInCode(paused, frames[0]));
    if (typeof decision === "string") {
      if (decision === "resume") this.#step = undefined;
      return this.#inspector.notify(`Debugger.${decision}`);
    }
    this.#step = undefined;
    this.#isPauseRequested = false;
    this.stop = { ...decision, paused, frames };
    const { exception, ...body } = decision;
    const text = exception && body.description;
    this.#debuggee.publish("stopped", { ...body, text, threadId, allThreadsStopped: true });
  }

  #atBreakpoint({ hitBreakpoints = [] }: Paused): StopReason | undefined {
    const hitBreakpointIds = this.breakpoints.countHits(hitBreakpoints);
    return (
      hitBreakpointIds && { reason: "breakpoint", description: "Paused at a breakpoint", hitBreakpointIds }
    );
  }

  /** Whether this exception matches the client's exception filters. */
  async #matchesFilters(paused: Paused): Promise<boolean> {
    if (this.#exceptionFilters.includes("all")) return true;
    if (!this.#exceptionFilters.includes("uncaught")) return false;
    return isUncaught(paused, {
      has: (scriptId) => this.#debuggee.scripts.byId(scriptId) !== undefined,
      text: async (scriptId) =>
        (await this.#inspector.post("Debugger.getScriptSource", { scriptId })).scriptSource,
    });
  }

  /** Decides whether to stop or keep going, since V8 also pauses at locations that do not exist in the source. */
  #decideInCode(paused: Paused, top: Frame | undefined): StopReason | Step | "resume" {
    const step = this.#step;
    if (!top?.call || (!step && paused.hitBreakpoints?.length)) return "resume";
    // The innermost frame belongs to Node or the kernel, not to the user's code.
    if (top.call !== paused.callFrames[0]) return "stepOut";
    if (!step && this.#isPauseRequested) return { reason: "pause", description: "Paused" };
    if (!step) return { reason: "breakpoint", description: "Paused at a debugger statement" };
    const isFurther = step.kind !== "stepOut" && isFurtherInLine(step.from, stepLocation(paused, top));
    if (isFurther || !this.#mayEndStep(top.script, top.call.location)) return step.kind;
    return { reason: "step", description: "Paused after a step" };
  }

  /** A step must not end in generated code or at a function declaration. */
  #mayEndStep(
    { map, isCell, source: { path } }: Frame["script"],
    location: Protocol.Debugger.Location,
  ): boolean {
    const position = map.original(toPosition(location));
    if (!position || !isCell) return position !== undefined;
    const isDeclaration =
      this.#declarations.get(path) ?? functionDeclarationsIn(this.#debuggee.scripts.sourceOfCell(path) ?? "");
    this.#declarations.set(path, isDeclaration);
    return !isDeclaration(position);
  }

  #onResumed(): void {
    this.#pauses += 1;
    if (!this.stop) return;
    this.stop = undefined;
    this.#debuggee.variables.containers.clear();
    this.#debuggee.publish("continued", { threadId, allThreadsContinued: true });
    this.#inspector.notify("Runtime.releaseObjectGroup", { objectGroup });
  }
}

function atException(paused: Paused, isWanted: boolean): StopReason | "resume" {
  if (!isWanted) return "resume";
  const exception = paused.data as Protocol.Runtime.RemoteObject;
  const [description = ""] = (exception.description ?? String(exception.value)).split("\n", 1);
  return { reason: "exception", description, exception };
}

/** Where a step begins or may end. Locations further right on the same line belong to the same step. */
interface StepLocation extends Position {
  /** The depth of the call stack. */
  readonly depth: number;
  readonly functionId: string;
  /** The column in the compiled script, where one source position may map to several columns. */
  readonly exactColumn: number;
}

function stepLocation({ callFrames }: Paused, { call, position }: Frame): StepLocation {
  const { scriptId, lineNumber, columnNumber } = call?.functionLocation ?? {};
  const functionId = `${scriptId}:${lineNumber}:${columnNumber}`;
  return {
    ...position,
    depth: callFrames.length,
    functionId,
    exactColumn: call?.location.columnNumber ?? 0,
  };
}

/** Whether `now` is further along the same line of the same call. The stack may be shallower after an `await`. */
function isFurtherInLine(start: StepLocation, now: StepLocation): boolean {
  const isSameCall = now.functionId === start.functionId && now.depth <= start.depth;
  if (!isSameCall || now.line !== start.line) return false;
  return now.column > start.column || (now.column === start.column && now.exactColumn > start.exactColumn);
}
