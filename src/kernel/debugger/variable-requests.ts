// The DAP requests that read and set values. They only need a debug session if they refer to a stack frame.
import { setTimeout as sleep } from "node:timers/promises";
import { CellSyntaxError } from "../language/position.ts";
import { needsAlias, shadowedGlobals } from "../language/shadowing.ts";
import { transpile } from "../language/transpile.ts";
import { aliasOf, kernelGlobal } from "../worker/protocol.ts";
import { compileExpression, expressionToJavaScript } from "./condition.ts";
import { DebugRequestError, type Arguments } from "./dap.ts";
import type { Debugger } from "./debugger.ts";
import { describe, isMapOrSet, typeOf, type RemoteObject } from "./describe.ts";
import * as inThread from "./in-thread.ts";
import { objectGroup } from "./inspector.ts";
import { buildCall, isIdentifier, unwrapResult } from "./variables.ts";
import type { Rendering } from "../worker/display/render.ts";

/** Handles one type of request, and returns the body of the response if it has one. @throws DebugRequestError */
export type Handler = (args: Arguments, debug: Debugger) => object | void | Promise<object | void>;

export const variableHandlers: Readonly<Record<string, Handler>> = {
  variables: async (args, { variables }) => ({
    variables: await variables.list(
      args.integer("variablesReference"),
      args.optionalText("filter"),
      args.optionalInteger("start"),
      args.optionalInteger("count"),
    ),
  }),

  async setVariable(args, debug) {
    const value = await setVariable(debug, args);
    return { value: describe(value), type: typeOf(value), ...debug.variables.expandable(value) };
  },

  async evaluate(args, debug) {
    const context = args.optionalText("context");
    const [frameId, expression] = [args.optionalInteger("frameId"), args.text("expression")];
    // Hovering over an expression must have no side effects.
    const value = await evaluate(debug, frameId, expression, context === "hover");
    const result = context === "clipboard" && value.type === "string" ? String(value.value) : describe(value);
    return { result, type: typeOf(value), ...debug.variables.expandable(value, expression) };
  },

  /** The top-level variables of all cells. */
  async inspectVariables(_, { attached, variables }) {
    if (!attached?.stop) variables.containers.clear();
    return { variables: await variables.globals() };
  },

  /** Renders a variable as a cell would display it. The bundle is empty if the variable does not exist. */
  async richInspectVariables(args, debug) {
    const name = args.text("variableName");
    if (!isIdentifier(name)) return { data: {}, metadata: {} };
    try {
      // JupyterLab repeats this request at every stop, but with the frame id from the first stop, so fall back to the top
      // frame if the id is stale.
      const [frames = [], requestedId] = [debug.attached?.stop?.frames, args.optionalInteger("frameId")];
      const value = await evaluate(
        debug,
        (frames.find(({ id }) => id === requestedId) ?? frames[0])?.id,
        name,
      );
      return (await render(debug, value)) ?? { data: { "text/plain": describe(value) }, metadata: {} };
    } catch (error) {
      if (error instanceof DebugRequestError) return { data: {}, metadata: {} };
      throw error;
    }
  },

  /** Copies a variable of a frame to a global variable, for use in later cells. */
  async copyToGlobals(args, debug) {
    const destination = args.text("dstVariableName");
    if (!isIdentifier(destination))
      throw new DebugRequestError(`"${destination}" is not a valid variable name.`);
    const value = await evaluateInFrame(
      debug,
      args.integer("srcFrameId"),
      expressionToJavaScript(args.text("srcVariableName")),
    );
    await debug.variables.call(await globalObjectId(debug), inThread.storeValue, value);
    if (needsAlias(destination)) shadowedGlobals.add(destination);
    const variable = needsAlias(destination) ? aliasOf(destination) : destination;
    const declare = `${kernelGlobal}.declare({ constants: [], variables: ["${variable}"] });`;
    const expression = `${declare} let ${variable} = globalThis[Symbol.for("paxoslab.parked")];`;
    // V8 declares the variable at once, but only responds after the cell has resumed, so do not wait.
    debug.inspector.notify("Runtime.evaluate", { expression, replMode: true, silent: true });
  },
};

async function setVariable(debug: Debugger, args: Arguments): Promise<RemoteObject> {
  const [name, expression] = [args.text("name"), args.text("value")];
  const container = debug.variables.containers.get(args.integer("variablesReference"));
  const topFrameId = debug.attached?.stop?.frames[0]?.id;
  if (container?.kind === "scopes" && isIdentifier(name))
    return evaluateInFrame(debug, container.frameId, `${name} = ${compileExpression(expression)}`);
  if (container?.kind === "globals") return evaluate(debug, topFrameId, `${name} = (${expression})`);
  if (container?.kind !== "object" && container?.kind !== "range")
    throw new DebugRequestError(`"${name}" cannot be changed.`);
  const { subtype, objectId } = container.value;
  if (isMapOrSet(subtype)) throw new DebugRequestError("The entries of a Map or Set cannot be changed here.");
  return debug.variables.call(objectId, inThread.assign, name, await evaluate(debug, topFrameId, expression));
}

async function globalObjectId({ inspector }: Debugger): Promise<string> {
  const { result } = await inspector.post("Runtime.evaluate", { expression: "globalThis", objectGroup });
  return result.objectId ?? "";
}

/**
 * Renders a value to `data` and `metadata`. Returns undefined if rendering is asynchronous and the thread is paused.
 */
async function render(debug: Debugger, value: RemoteObject): Promise<object | undefined> {
  const awaitPromise = !debug.attached?.stop;
  const call = buildCall(await globalObjectId(debug), inThread.renderValue, [value, awaitPromise]);
  const { result, exceptionDetails } = await debug.inspector.post("Runtime.callFunctionOn", {
    ...call,
    awaitPromise,
  });
  if (exceptionDetails || typeof result.value !== "string") return undefined;
  const { bundle } = JSON.parse(result.value) as Rendering;
  return bundle && { data: bundle.data, metadata: bundle.metadata };
}

/** The timeout of an evaluation, in milliseconds. Other requests are queued behind it. */
const timeoutMs = 10_000;

const evaluateOptions = { objectGroup, generatePreview: true, silent: true };

/**
 * Evaluates code in the given frame if a cell is paused, and otherwise as if it were a new cell. While a cell is
 * paused, only expressions without `await` can be evaluated.
 *
 * @throws DebugRequestError with the exception's message.
 */
async function evaluate(
  debug: Debugger,
  frameId: number | undefined,
  code: string,
  throwOnSideEffect = false,
): Promise<RemoteObject> {
  const isPaused = debug.attached?.stop !== undefined;
  if (isPaused && frameId !== undefined)
    return evaluateInFrame(debug, frameId, expressionToJavaScript(code), throwOnSideEffect);
  const evaluated = debug.inspector.post("Runtime.evaluate", {
    ...(isPaused
      ? { expression: expressionToJavaScript(code) }
      : { expression: compileAsCell(code), replMode: true, awaitPromise: true }),
    ...evaluateOptions,
    // A breakpoint in a called function would block this request and all later ones.
    disableBreaks: true,
    timeout: timeoutMs,
  });
  const response = await Promise.race([evaluated, sleep(timeoutMs, undefined, { ref: false })]);
  if (!response) throw new DebugRequestError("The evaluation timed out.");
  return unwrapResult(response);
}

async function evaluateInFrame(
  { inspector, session }: Debugger,
  frameId: number,
  javaScript: string,
  throwOnSideEffect = false,
): Promise<RemoteObject> {
  const { call } = session.frame(frameId);
  if (!call)
    throw new DebugRequestError(
      "The variables of a function that is suspended at an await are not available.",
    );
  const options = {
    ...evaluateOptions,
    throwOnSideEffect,
    callFrameId: call.callFrameId,
    expression: javaScript,
  };
  return unwrapResult(await inspector.post("Debugger.evaluateOnCallFrame", options));
}

function compileAsCell(code: string): string {
  try {
    const script = transpile(code);
    for (const name of script.shadows) shadowedGlobals.add(name);
    return script.code;
  } catch (error) {
    if (!(error instanceof CellSyntaxError)) throw error;
    throw new DebugRequestError(`SyntaxError: ${error.message}`);
  }
}
