import { offsetAt, toCodePoints, toCodeUnits } from "../language/position.ts";
import { isComplete as completenessOf } from "../language/parse.ts";
import {
  type Envelope,
  protocolVersion,
  type Publish,
  RequestError,
  textField,
} from "../messaging/message.ts";
import { complete as completionsAt } from "../service/completion.ts";
import { inspect as inspectAt } from "../service/inspection.ts";
import type { KeysAt } from "../service/member-access.ts";
import { MagicError, codeOf } from "../service/magics.ts";
import { version } from "../../platform/runtime/version.ts";
import type { Debugger } from "../debugger/debugger.ts";
import { answerDebugRequest } from "../debugger/requests.ts";
import type { CellTypes } from "./cell-types.ts";
import type { Comms } from "./comms.ts";
import { answerHistoryRequest, type History } from "./input-history.ts";
import type { ReplyContent, Shells } from "./shells.ts";

/** The parts of the server that a handler may use. */
interface KernelServices {
  readonly comms: Comms;
  readonly debugger: Debugger;
  readonly types: CellTypes;
  readonly keysAt: KeysAt;
  readonly history: History;
  readonly shells: Shells;
  readonly publish: Publish;
  stop(): void;
}

/** Handles one message type. An exception becomes an error reply; throw {@link RequestError} for an invalid request. */
export type Handler = (request: Envelope, kernel: KernelServices) => ReplyContent;

const kernelInfo: Handler = () => ({
  status: "ok",
  protocol_version: protocolVersion,
  implementation: "paxoslab",
  implementation_version: version,
  language_info: {
    name: "typescript",
    version: "7.0",
    mimetype: "text/typescript",
    file_extension: ".ts",
    pygments_lexer: "typescript",
    codemirror_mode: "typescript",
    nbconvert_exporter: "script",
  },
  banner: `TypeScript on Node.js ${process.versions.node}: top-level await, ES modules, cells run in a process of their own.`,
  // For clients that predate supported_features.
  debugger: true,
  // Optional features of the protocol (JEP 92).
  supported_features: ["debugger", "kernel subshells"],
  help_links: [
    { text: "TypeScript", url: "https://www.typescriptlang.org/docs/" },
    { text: "Node.js", url: "https://nodejs.org/docs/latest-v24.x/api/" },
  ],
});

/** Shuts the kernel down, even if a restart was requested: the client then starts a new kernel on the same ports. */
const shutdown: Handler = (request, kernel) => {
  const { restart } = request.message.content;
  const reply = { status: "ok", restart: restart === true };
  // Tells the other clients that the kernel has not crashed.
  kernel.publish("shutdown_reply", reply, request.message);
  kernel.stop();
  return reply;
};

/**
 * Interrupts all shells, or only the subshell named by `subshell_id` (our extension to JEP 91). The reply is sent at
 * once, and each interrupted cell sends its own execute_reply.
 *
 * `sent_before` is another extension: see {@link Shells.interrupt}.
 */
const interrupt: Handler = ({ message }, { shells }) => {
  const { subshell_id: id = null, sent_before: sentBefore } = message.content;
  shells.interrupt(id, Array.isArray(sentBefore) ? sentBefore : []);
  return { status: "ok" };
};

/** A debug_request carries a Debug Adapter Protocol request, and the debug_reply carries its response. */
const debug: Handler = async (request, kernel) => {
  const { seq, arguments: args } = request.message.content;
  if (typeof seq !== "number") throw new RequestError("debug_request: seq must be a number.");
  return answerDebugRequest(kernel.debugger, seq, textField(request, "command"), args);
};

/** The position of the cursor in `code`, converted from code points to code units. @throws RequestError */
function cursorOffset(code: string, { message }: Envelope): number {
  const position = message.content["cursor_pos"] ?? Infinity;
  if (typeof position === "number" && position >= 0) return toCodeUnits(code, position);
  throw new RequestError(`${message.header.msg_type}: cursor_pos must be a non-negative number.`);
}

/**
 * Completes at the cursor. The metadata has the types that JupyterLab shows next to the matches, and signatures for
 * short lists.
 */
const complete: Handler = async (request, { types, keysAt }) => {
  const code = textField(request, "code");
  const { proposals, start, end } = await completionsAt(
    types.service,
    code,
    cursorOffset(code, request),
    keysAt,
  );
  const range = { start: toCodePoints(code, start), end: toCodePoints(code, end) };
  return {
    status: "ok",
    matches: proposals.map(({ text }) => text),
    cursor_start: range.start,
    cursor_end: range.end,
    metadata: { _jupyter_types_experimental: proposals.map((proposal) => ({ ...proposal, ...range })) },
  };
};

/**
 * Returns the type and documentation of the name at the cursor and of the enclosing call. With `problems: true`, our
 * extension to the protocol, the reply lists the cell's type errors instead.
 */
const inspect: Handler = async (request, { types }) => {
  const code = textField(request, "code");
  if (request.message.content["problems"] === true) {
    const problems = await findTypeErrors(code, types);
    return { status: "ok", found: false, data: {}, metadata: { paxoslab: { problems } } };
  }
  const withSource = request.message.content["detail_level"] === 1;
  const found = await inspectAt(types.service, code, cursorOffset(code, request), { withSource });
  if (!found) return { status: "ok", found: false, data: {}, metadata: {} };
  const data = { "text/plain": found.plain, "text/markdown": found.markdown };
  return { status: "ok", found: true, data, metadata: { paxoslab: found.parts } };
};

interface Problem {
  /** Offsets in code points, as everywhere in Jupyter's protocol. */
  readonly start: number;
  readonly end: number;
  readonly message: string;
}

/** Returns null if the type checker is unavailable. */
async function findTypeErrors(code: string, types: CellTypes): Promise<readonly Problem[] | null> {
  try {
    const errors = await types.errorsIn(code);
    return (
      errors?.map(({ position, message }) => {
        const from = offsetAt(code, position.line - 1, position.column - 1);
        const [word = ""] = /^(?:[\p{ID_Continue}$]+|\S)/u.exec(code.slice(from)) ?? [];
        return { start: toCodePoints(code, from), end: toCodePoints(code, from + word.length), message };
      }) ?? null
    );
  } catch (error) {
    if (error instanceof MagicError) return [];
    throw error;
  }
}

/** Whether the Enter key in a console should run the code or start a new line. */
const isComplete: Handler = (request) => {
  const code = textField(request, "code");
  try {
    return { ...completenessOf(codeOf(code)) };
  } catch (error) {
    // More lines would not fix an invalid magic, and running the cell reports the error.
    if (error instanceof MagicError) return { status: "complete" };
    throw error;
  }
};

const comm: Handler = (request, { comms }) => {
  comms.fromFrontend(request);
  return undefined;
};

/** The requests that are handled on arrival, even while cells are running. */
const handlers: Readonly<Record<"shell" | "control", Readonly<Record<string, Handler>>>> = {
  shell: {
    kernel_info_request: kernelInfo,
    is_complete_request: isComplete,
    complete_request: complete,
    inspect_request: inspect,
    history_request: async ({ message }, { history }) => answerHistoryRequest(history, message.content),
    comm_info_request: ({ message }, { comms }) => ({
      status: "ok",
      comms: comms.info(message.content["target_name"]),
    }),
    comm_open: comm,
    comm_msg: comm,
    comm_close: comm,
    shutdown_request: shutdown,
  },
  control: {
    kernel_info_request: kernelInfo,
    debug_request: debug,
    interrupt_request: interrupt,
    create_subshell_request: (_, { shells }) => ({ status: "ok", subshell_id: shells.create() }),
    delete_subshell_request: async ({ message }, { shells }) => {
      await shells.delete(message.content["subshell_id"]);
      return { status: "ok" };
    },
    // The protocol uses the singular name for the list of ids.
    list_subshell_request: (_, { shells }) => ({ status: "ok", subshell_id: shells.ids }),
    shutdown_request: shutdown,
  },
};

export function findHandler(channel: "shell" | "control", type: string): Handler | undefined {
  return Object.hasOwn(handlers[channel], type) ? handlers[channel][type] : undefined;
}
