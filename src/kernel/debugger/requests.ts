import { fileLimits } from "../../platform/files/limits.ts";
import { readBytes } from "../../platform/files/read.ts";
import type { DebugProtocol } from "@vscode/debugprotocol";
import type { JsonObject } from "../messaging/message.ts";
import { Arguments, DebugRequestError, paginate, threadId } from "./dap.ts";
import type { Debugger } from "./debugger.ts";
import { scopesOf, stackFrame } from "./frames.ts";
import { InspectorError } from "./inspector.ts";
import { cellPaths } from "./scripts.ts";
import { variableHandlers, type Handler } from "./variable-requests.ts";
import { notFoundMessage } from "../../platform/files/not-found.ts";

const capabilities: DebugProtocol.Capabilities = {
  supportsConfigurationDoneRequest: true,
  supportsConditionalBreakpoints: true,
  supportsHitConditionalBreakpoints: true,
  supportsLogPoints: true,
  supportsEvaluateForHovers: true,
  supportsSetVariable: true,
  supportsModulesRequest: true,
  supportsExceptionInfoRequest: true,
  supportsTerminateRequest: true,
  supportsClipboardContext: true,
  exceptionBreakpointFilters: [
    {
      filter: "uncaught",
      label: "Uncaught errors",
      description: "Errors that no code catches",
      default: false,
    },
    { filter: "all", label: "All errors", description: "Every error, caught or not", default: false },
  ],
};

/** The handlers for DAP requests and for Jupyter's extensions to DAP. */
const handlers: Readonly<Record<string, Handler>> = {
  initialize(args, { variables, inspector }) {
    variables.withTypes = args.optionalText("clientID") !== "jupyterlab";
    inspector.open();
    return capabilities;
  },
  attach: async (args, debug) => debug.attach(args.flag("justMyCode", true)),
  configurationDone: () => undefined,
  disconnect: (_, debug) => debug.detach(),
  /** Detaches and also interrupts the running cell. */
  terminate(_, debug) {
    if (debug.attached?.stop) debug.inspector.notify("Debugger.resume", { terminateOnResume: true });
    debug.interrupt();
    debug.detach();
    debug.publish("terminated");
  },

  /** The debugger's state, which clients may request at any time, even without a session. */
  debugInfo: (_, { inspector, attached }) => ({
    isStarted: inspector.isOpen,
    ...cellPaths,
    breakpoints: attached?.breakpoints.all() ?? [],
    stoppedThreads: attached?.stop ? [threadId] : [],
    richRendering: true,
    exceptionPaths: [],
    copyToGlobals: true,
  }),
  dumpCell: (args, { scripts }) => ({ sourcePath: scripts.dump(args.text("code")) }),
  /** The text of a cell or a file. */
  async source(args, { scripts }) {
    const path = args.object("source").text("path");
    const content =
      scripts.sourceOfCell(path) ?? (await readBytes(path, fileLimits.text).then(String, () => undefined));
    if (content === undefined) throw new DebugRequestError(notFoundMessage("File", path));
    return { content, mimeType: "application/typescript" };
  },
  /** The user's files that cells have loaded. Packages are excluded, since the kernel itself loads some. */
  modules(args, { scripts }) {
    const files = scripts.files().filter(({ url }) => !url.includes("/node_modules/"));
    const shown = paginate(files, args.optionalInteger("startModule"), args.optionalInteger("moduleCount"));
    return { modules: shown.map(({ id, source }) => ({ id, ...source })), totalModules: files.length };
  },

  async setBreakpoints(args, { session }) {
    const path = args.object("source").text("path");
    const requested = args.objects("breakpoints").map((breakpoint) => ({
      column: breakpoint.optionalInteger("column") ?? 1,
      condition: breakpoint.optionalText("condition") ?? "",
      hitCondition: breakpoint.optionalText("hitCondition") ?? "",
      logMessage: breakpoint.optionalText("logMessage") ?? "",
      line: breakpoint.integer("line"),
    }));
    return { breakpoints: await session.breakpoints.replace(path, requested) };
  },
  async setExceptionBreakpoints(args, { session }) {
    const filters = args.list("filters").filter((filter) => filter === "all" || filter === "uncaught");
    await session.setExceptionFilters(filters);
    return { breakpoints: filters.map(() => ({ verified: true })) };
  },

  threads: () => ({ threads: [{ id: threadId, name: "Cells" }] }),
  /** Empty if no cell is paused. */
  stackTrace(args, { session }) {
    const frames = session.stop?.frames ?? [];
    const shown = paginate(frames, args.optionalInteger("startFrame"), args.optionalInteger("levels"));
    return { stackFrames: shown.map(stackFrame), totalFrames: frames.length };
  },
  scopes(args, { session, variables }) {
    const frame = session.frame(args.integer("frameId"));
    const exception = frame === session.stop?.frames[0] ? session.stop.exception : undefined;
    const scopes = scopesOf(frame, exception).map(([name, container]) => ({
      name,
      variablesReference: variables.referenceTo(container),
      expensive: container.kind === "globals",
    }));
    return { scopes };
  },
  exceptionInfo(_, { session: { stop } }) {
    if (!stop?.exception) throw new DebugRequestError("No cell is paused on an exception.");
    const { className: exceptionId = "Thrown", description: stackTrace = "" } = stop.exception;
    return { exceptionId, description: stop.description, breakMode: "always", details: { stackTrace } };
  },

  continue(_, { session }) {
    session.resume("resume");
    return { allThreadsContinued: true };
  },
  next: (_, { session }) => session.resume("stepOver"),
  stepIn: (_, { session }) => session.resume("stepInto"),
  stepOut: (_, { session }) => session.resume("stepOut"),
  pause: async (_, { session }) => session.pause(),
  ...variableHandlers,
};

/** Handles a DAP request and returns its response, which has `success: false` if the request failed. */
export async function answerDebugRequest(
  debug: Debugger,
  seq: number,
  command: string,
  args: unknown,
): Promise<JsonObject> {
  const response = { type: "response", request_seq: seq, command };
  try {
    if (!Object.hasOwn(handlers, command))
      throw new DebugRequestError(`The debugger does not support the request "${command}".`);
    if (command in variableHandlers) debug.inspector.open();
    const body = (await handlers[command]!(new Arguments(command, args), debug)) ?? {};
    return { ...response, seq: debug.nextSeq(), success: true, body };
  } catch (error) {
    if (!(error instanceof DebugRequestError || error instanceof InspectorError)) throw error;
    return { ...response, seq: debug.nextSeq(), success: false, message: error.message, body: {} };
  }
}
