import type { MimeBundle, Output, RecordedMessage, ShownOutput } from "../../host/lessons.ts";

/** A cell's outputs and pending input request. */
export interface OutputState {
  readonly outputs: readonly Output[];
  /** Whether the next output replaces the current ones (`clear_output(wait)`). */
  readonly clearBeforeNext: boolean;
  /** The input request that the cell is waiting on. */
  readonly question: Question | null;
}

/** A cell's request for a line of input. */
export interface Question {
  readonly id: string;
  readonly prompt: string;
  /** Whether the input must be masked. */
  readonly isPassword: boolean;
}

export const noOutputs: OutputState = { outputs: [], clearBeforeNext: false, question: null };

/** Only this many of the latest outputs are kept, so that an endless loop cannot exhaust memory. */
export const maxOutputs = 500;

/** The reducer that applies one kernel message to a cell's outputs. Unrelated message types change nothing. */
export function applyMessage(
  state: OutputState,
  message: Pick<RecordedMessage, "id" | "type" | "content">,
): OutputState {
  const { content } = message;
  switch (message.type) {
    case "stream":
      return appendStream(state, content["name"] === "stderr" ? "stderr" : "stdout", textOf(content["text"]));
    case "display_data":
    case "execute_result":
      return append(state, displayOutput(message.type, content));
    case "error":
      return append(state, {
        output_type: "error",
        ename: textOf(content["ename"]),
        evalue: textOf(content["evalue"]),
        traceback: Array.isArray(content["traceback"]) ? content["traceback"].map(textOf) : [],
      });
    case "clear_output":
      return content["wait"] === true ? { ...state, clearBeforeNext: true } : cleared(state);
    case "update_display_data":
      return updateDisplay(state, content);
    case "input_request": {
      const isPassword = content["password"] === true;
      return { ...state, question: { id: message.id, prompt: textOf(content["prompt"]), isPassword } };
    }
    case "input_reply":
      return answered(state, content);
    default:
      return state;
  }
}

/** Replaces the outputs that have the message's display id. The message may come from another cell. */
export function updateDisplay(state: OutputState, content: RecordedMessage["content"]): OutputState {
  const displayId = displayIdOf(content);
  if (displayId === undefined) return state;
  const isTarget = (output: Output): output is ShownOutput =>
    isDisplay(output) && output.displayId === displayId;
  if (!state.outputs.some(isTarget)) return state;
  const update = { data: objectOf(content["data"]), metadata: objectOf(content["metadata"]) };
  const outputs = state.outputs.map((output): Output =>
    isTarget(output) ? { ...output, ...update } : output,
  );
  return { ...state, outputs };
}

/** Echoes the prompt and the reply to stdout, as a terminal would. */
function answered(state: OutputState, { status, value }: RecordedMessage["content"]): OutputState {
  const { question } = state;
  if (!question) return state;
  const typed = question.isPassword ? "········" : textOf(value);
  const line = `${question.prompt}${status === "ok" ? typed : "(no answer)"}\n`;
  return appendStream({ ...state, question: null }, "stdout", line);
}

/** Clears the pending input request, for a cell that has finished. */
export function withoutQuestion(state: OutputState): OutputState {
  return state.question ? { ...state, question: null } : state;
}

function cleared({ question }: OutputState): OutputState {
  return { ...noOutputs, question };
}

function appendStream(state: OutputState, name: "stdout" | "stderr", text: string): OutputState {
  const last = state.outputs.at(-1);
  if (!state.clearBeforeNext && last?.output_type === "stream" && last.name === name) {
    const merged = { ...last, text: appendText(last.text, text) };
    return { ...state, outputs: [...state.outputs.slice(0, -1), merged] };
  }
  return append(state, { output_type: "stream", name, text: appendText("", text) });
}

function append(state: OutputState, output: Output): OutputState {
  const before = state.clearBeforeNext ? [] : state.outputs;
  return { ...state, outputs: [...before, output].slice(-maxOutputs), clearBeforeNext: false };
}

function displayOutput(type: ShownOutput["output_type"], content: RecordedMessage["content"]): ShownOutput {
  const displayId = displayIdOf(content);
  const count = content["execution_count"];
  const shown = {
    data: objectOf(content["data"]),
    metadata: objectOf(content["metadata"]),
    ...(displayId === undefined ? {} : { displayId }),
  };
  if (type === "display_data") return { output_type: type, ...shown };
  return { output_type: type, ...shown, execution_count: typeof count === "number" ? count : null };
}

function isDisplay(output: Output): output is ShownOutput {
  return output.output_type === "display_data" || output.output_type === "execute_result";
}

function displayIdOf(content: RecordedMessage["content"]): string | undefined {
  const id = objectOf(content["transient"])["display_id"];
  return typeof id === "string" ? id : undefined;
}

const objectOf = (value: unknown): MimeBundle =>
  typeof value === "object" && value !== null ? (value as MimeBundle) : {};

const textOf = (value: unknown): string => (typeof value === "string" ? value : "");

/** A truncated stream keeps this many characters at its start and as many at its end. */
const keepEachSide = 400_000;

const gap = /^\n… (\d+) characters left out …\n/;

/** Appends to a stream's text. If it grows too long, the middle is replaced by a count of the omitted characters. */
export function appendText(text: string, more: string): string {
  const whole = text + more;
  if (whole.length <= 3 * keepEachSide) return whole;
  const head = whole.slice(0, keepEachSide);
  const tail = whole.slice(-keepEachSide);
  const middle = whole.slice(keepEachSide, -keepEachSide);
  const [mark = "", already = 0] = gap.exec(middle) ?? [];
  const missing = middle.length - mark.length + Number(already);
  return `${head}\n… ${missing} characters left out …\n${tail}`;
}

/** The end of a text, and the number of lines omitted before it. */
interface Excerpt {
  readonly text: string;
  readonly hiddenLines: number;
}

/** The tail of a long output, which is all that is rendered until the reader asks for the rest. */
export function excerpt(text: string, maxLines = 200, maxCharacters = 30_000): Excerpt {
  let start = text.length;
  for (let lines = 0; lines < maxLines && start > 0; lines++) {
    // `lastIndexOf` clamps a negative position to 0, and would find a leading newline again.
    start = start < 2 ? 0 : text.lastIndexOf("\n", start - 2) + 1;
    if (text.length - start > maxCharacters) break;
  }
  start = Math.max(start, text.length - maxCharacters);
  return { text: text.slice(start), hiddenLines: countLines(text, start) };
}

function countLines(text: string, end: number): number {
  let lines = 0;
  for (let at = text.indexOf("\n"); at >= 0 && at < end; at = text.indexOf("\n", at + 1)) lines++;
  return end > 0 ? Math.max(lines, 1) : 0;
}
