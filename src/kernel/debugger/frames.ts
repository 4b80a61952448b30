// The call stack of a paused cell: its frames, their scopes, and whether an exception will be caught.
import type { DebugProtocol } from "@vscode/debugprotocol";
import type { Protocol } from "devtools-protocol";
import type { Node } from "oxc-parser";
import { offsetAt } from "../language/position.ts";
import type { Position } from "../worker/protocol.ts";
import { childrenOf } from "../language/walk.ts";
import { parse } from "../language/parse.ts";
import { toPosition, type Script, type Scripts } from "./scripts.ts";
import type { Container, NamedValue } from "./variables.ts";

type Paused = Protocol.Debugger.PausedEvent;
type Location = Protocol.Debugger.Location;

/** A stack frame in the user's code; frames of the kernel and of Node are left out. */
export interface Frame {
  readonly id: number;
  readonly name: string;
  readonly script: Script;
  readonly position: Position;
  /** Undefined for a function suspended at an `await`, whose variables V8 does not expose. */
  readonly call: Protocol.Debugger.CallFrame | undefined;
}

let lastFrameId = 0;

export function userFrames(paused: Paused, scripts: Scripts): readonly Frame[] {
  const frames: Frame[] = [];
  const add = (name: string, location: Location, call?: Frame["call"]): void => {
    const script = scripts.byId(location.scriptId);
    if (!script) return;
    const position = script.map.nearest(toPosition(location));
    frames.push({ id: (lastFrameId += 1), name: name || script.source.name, script, position, call });
  };
  for (const call of paused.callFrames) add(call.functionName, call.location, call);
  for (let trace = paused.asyncStackTrace; trace; trace = trace.parent) {
    for (const awaiting of trace.callFrames) add(awaiting.functionName, awaiting);
  }
  return frames;
}

export function stackFrame({ id, name, script, position, call }: Frame): DebugProtocol.StackFrame {
  const isLibrary = script.source.path.includes("node_modules");
  return {
    id,
    name: call ? name : `${name} (awaiting)`,
    source: { ...script.source, ...(isLibrary && { presentationHint: "deemphasize" }) },
    ...position,
    ...((!call || isLibrary) && { presentationHint: "subtle" }),
  };
}

/** Merges V8's scopes, of which there is one per block, into Locals, Closure and Module. */
export function scopesOf(
  { id, call }: Frame,
  exception: Protocol.Runtime.RemoteObject | undefined,
): readonly (readonly [name: string, variables: Container])[] {
  if (!call) return [];
  // The object ids of V8's scopes, innermost first within each group.
  const groups = { Locals: [] as string[], Closure: [] as string[], Module: [] as string[] };
  let isInFunction = true;
  for (const { type, object } of call.scopeChain) {
    // Top-level variables of all cells are listed as globals; Node's own globals are left out.
    if (object.objectId === undefined || ["script", "global", "wasm-expression-stack"].includes(type))
      continue;
    isInFunction &&= type !== "closure";
    groups[type === "module" ? "Module" : isInFunction ? "Locals" : "Closure"].push(object.objectId);
    isInFunction &&= type !== "local";
  }
  const extras: NamedValue[] = [];
  if (exception) extras.push({ name: "(exception)", value: exception });
  if (call.returnValue) extras.push({ name: "(return value)", value: call.returnValue });
  if (call.this.type !== "undefined" && call.this.className !== "global")
    extras.push({ name: "this", value: call.this });
  const scopes = Object.entries(groups).flatMap(([name, objectIds]) => {
    const extra = name === "Locals" ? extras : [];
    return objectIds.length + extra.length === 0
      ? []
      : [[name, { kind: "scopes", objectIds, frameId: id, extra }] as const];
  });
  return [...scopes, ["Globals", { kind: "globals" }]];
}

/** Gives access to the user's scripts. */
interface Sources {
  readonly has: (scriptId: string) => boolean;
  /** The compiled source of a script. */
  readonly text: (scriptId: string) => Promise<string>;
}

/**
 * Whether an exception will propagate out of the cell.
 *
 * V8 considers a rejection caught if anything awaits the promise. After a cell's first `await`, the kernel itself awaits
 * the cell, so V8 reports every error as caught. This function therefore walks up the calls through each `await`, looking
 * for a `try` statement. If it reaches a promise that is neither awaited nor returned, it accepts V8's verdict that the
 * error is caught.
 */
export async function isUncaught(paused: Paused, sources: Sources): Promise<boolean> {
  if ((paused.data as { readonly uncaught?: boolean } | undefined)?.uncaught === true) return true;
  if (paused.reason !== "promiseRejection") return false;
  let propagatesAs: "error" | "promise" = "error";
  for (const call of callSites(paused, sources)) {
    const source = await sources.text(call.scriptId);
    const path = nodesAt(source, offsetAt(source, call.lineNumber, call.columnNumber ?? 0));
    if (propagatesAs === "promise") {
      const use = useOfCall(path);
      if (use === "other") return false;
      if (use === "returned") continue;
    }
    if (isInTry(path)) return false;
    const enclosingFunction = path.find(isFunction);
    if (!enclosingFunction) return true;
    propagatesAs = "async" in enclosingFunction && enclosingFunction.async ? "promise" : "error";
  }
  return false;
}

/** The call sites from the exception up to the cell, for as long as they are in the user's code. */
function callSites({ callFrames, asyncStackTrace }: Paused, sources: Sources): readonly Location[] {
  const calls: Location[] = callFrames.map(({ location }) => location);
  const first = calls.findIndex(({ scriptId }) => sources.has(scriptId));
  const end = calls.findIndex(({ scriptId }, depth) => depth > first && !sources.has(scriptId));
  const awaiting = asyncStackTrace?.description === "await" ? asyncStackTrace.callFrames : [];
  return [
    ...(first < 0 ? [] : calls.slice(first, end < 0 ? undefined : end)),
    ...awaiting.filter(({ scriptId }) => sources.has(scriptId)),
  ];
}

/** The syntax tree nodes that contain an offset, innermost first. */
function nodesAt(source: string, offset: number): readonly Node[] {
  const path: Node[] = [];
  let node: Node | undefined = parse(source).program;
  while (node) {
    path.unshift(node);
    node = childrenOf(node).find(({ start, end }) => start <= offset && offset < end);
  }
  return path;
}

function isFunction({ type }: Node): boolean {
  return /^(FunctionDeclaration|FunctionExpression|ArrowFunctionExpression)$/.test(type);
}

/** Whether a `try` block in the same function contains the node. */
function isInTry(path: readonly Node[]): boolean {
  const inFunction = path.slice(0, path.findIndex(isFunction) + 1 || undefined);
  return inFunction.some(
    (node, depth) =>
      node.type === "TryStatement" && node.handler !== null && inFunction[depth - 1] === node.block,
  );
}

/** How the caller uses the promise that a call returns. */
function useOfCall(path: readonly Node[]): "awaited" | "returned" | "other" {
  const depth = path.findIndex(({ type }) => type === "CallExpression" || type === "NewExpression");
  const parent = depth < 0 ? undefined : path[depth + 1];
  if (parent?.type === "AwaitExpression") return "awaited";
  return parent?.type === "ReturnStatement" || parent?.type === "ArrowFunctionExpression"
    ? "returned"
    : "other";
}
