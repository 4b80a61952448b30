import { readSync, writeSync } from "node:fs";
import { constants, createContext, runInContext } from "node:vm";
import {
  reloadMessage,
  compileErrorReply,
  type Responder,
  type SandboxCode,
} from "../../judge/submission/answering.ts";

/**
 * The only code in the sandboxed process besides the submission. It passes lines between two pipes and a separate
 * realm, which has the JavaScript built-ins but none of Node's APIs. It may import only Node's own modules, because
 * Node receives it as a single string.
 *
 * The runner is synchronous, so that a submission's promises and timers never run.
 */

const chunk = Buffer.alloc(65_536);
let unread = "";
const decoder = new TextDecoder();

function nextLine(): string {
  for (;;) {
    const end = unread.indexOf("\n");
    if (end !== -1) {
      const line = unread.slice(0, end);
      unread = unread.slice(end + 1);
      return line;
    }
    const length = readSync(0, chunk, 0, chunk.length, null);
    if (length === 0) process.exit(0);
    unread += decoder.decode(chunk.subarray(0, length), { stream: true });
  }
}

function writeLine(line: string): void {
  const bytes = Buffer.from(`${line}\n`);
  for (let written = 0; written < bytes.length;) written += writeSync(1, bytes, written);
}

/** Handles a line `token text`. The token is returned with the reply, and the submission never sees it. */
function reply(line: string, work: (text: string) => unknown): void {
  const space = line.indexOf(" ");
  const text = work(line.slice(space + 1));
  writeLine(`${line.slice(0, space)} ${typeof text === "string" ? text : "null"}`);
}

let answering: Responder | null = null;

/** Loads the submission into a fresh realm, so that no earlier state survives. */
function load({ exercise, submission, file }: SandboxCode): string {
  answering = null;
  const realm = createContext(constants.DONT_CONTEXTIFY, { codeGeneration: { strings: false, wasm: false } });
  const open = runInContext(exercise, realm, { filename: "exercise" }) as (load: unknown) => Responder;
  try {
    answering = open(runInContext(submission, realm, { filename: `/${file}` }));
  } catch (error) {
    return compileErrorReply(file, error);
  }
  return answering.open();
}

writeLine("ready");
let sandboxCode: SandboxCode;
reply(nextLine(), (text) => load((sandboxCode = JSON.parse(text) as SandboxCode)));
for (;;) reply(nextLine(), (text) => (text === reloadMessage ? load(sandboxCode) : answering?.ask(text)));
