import { printParseErrorCode, visit, type ParseErrorCode } from "jsonc-parser";
import { fileLimits, LimitError, requireJsonLimits } from "../../platform/files/limits.ts";
import { positionAt } from "../language/position.ts";
import { isRecord } from "../../text/index.ts";
import { requireWritable } from "./limits.ts";
import { joinBundle, joinLines } from "./serialize.ts";
import { isId, withIds, type Cell, type JsonObject, type Notebook, type Output } from "./types.ts";

/** Receives a message that lists the missing parts which the parser filled in. */
export type OnRepair = (message: string) => void;

/**
 * Parses an `.ipynb` file. Like Jupyter, it fills in missing ids, metadata, outputs and execution counts.
 *
 * @param path only used in messages.
 * @throws NotebookFormatError that names the file, the position and the problem.
 */
export function parseNotebook(text: string, path: string, onRepair?: OnRepair): Notebook {
  const fail = (reason: string): never => {
    throw new NotebookFormatError(path, reason);
  };
  const repairs: Repairs = new Map();
  failBeyondLimits(() => requireJsonLimits(path, text, fileLimits.notebook), fail);
  const value = parseJson(text, fail);
  if (!isRecord(value) || typeof value["nbformat"] !== "number") {
    return fail('is JSON but not a Jupyter notebook: it has no numeric "nbformat" field');
  }
  requireVersion4(value["nbformat"], path, fail);
  const { cells } = value;
  if (!Array.isArray(cells)) return fail('has no "cells" list');
  failBeyondLimits(() => requireWritable(path, value, cells.length), fail);
  const minor = typeof value["nbformat_minor"] === "number" ? value["nbformat_minor"] : 0;
  const parsed = cells.map((cell, index) =>
    parseCell(
      cell,
      (reason) => fail(`has an invalid cell ${index + 1}: ${reason}`),
      (defect) => addRepair(repairs, defect, index + 1),
    ),
  );
  const notebook: Notebook = {
    ...value,
    nbformat: 4,
    nbformat_minor: minor,
    metadata: isRecord(value["metadata"]) ? value["metadata"] : {},
    cells: minor >= 5 ? withRepairedIds(parsed, repairs) : parsed,
  };
  const repaired = [...repairs]
    .map(([defect, numbers]) => `${formatCellNumbers([...numbers])} had ${defect}`)
    .join("; ");
  if (repaired !== "") onRepair?.(`${path} was repaired on loading: ${repaired}.`);
  return notebook;
}

function failBeyondLimits(check: () => void, fail: Fail): void {
  try {
    check();
  } catch (error) {
    if (!(error instanceof LimitError)) throw error;
    fail(`cannot be read: ${error.reason}`);
  }
}

function requireVersion4(version: number, path: string, fail: Fail): void {
  if (version < 4) {
    fail(`is in notebook format ${version}, not 4; convert it with: jupyter nbconvert --to notebook ${path}`);
  }
  if (version !== 4) {
    fail(`is in notebook format ${version}, but only format 4 is supported; save it as format 4 in Jupyter`);
  }
}

function parseCell(cell: unknown, fail: Fail, note: NoteRepair): Cell {
  if (!isRecord(cell)) return fail("it is not an object");
  const { cell_type: type } = cell;
  const metadata = isRecord(cell["metadata"]) ? cell["metadata"] : {};
  if (metadata !== cell["metadata"]) note('no "metadata"');
  const source = joinLines(cell["source"] ?? "") ?? fail('its "source" is not a string or a list of strings');
  if (cell["source"] === undefined) note('no "source"');
  const common = { ...cell, metadata, source };
  switch (type) {
    case "markdown":
    case "raw":
      return { ...common, cell_type: type, ...parseAttachments(cell, fail) };
    case "code":
      return { ...common, cell_type: type, ...parseResults(cell, fail, note) };
    default:
      return fail(`its "cell_type" is ${JSON.stringify(type)}, not "markdown", "code" or "raw"`);
  }
}

function parseAttachments(
  cell: JsonObject,
  fail: Fail,
): JsonObject & { attachments?: Record<string, JsonObject> } {
  const attachments = cell["attachments"];
  if (attachments === undefined) return {};
  if (!isRecord(attachments)) return fail('its "attachments" field is not an object');
  const joined = Object.entries(attachments).map(([name, bundle]) => {
    if (!isRecord(bundle)) return fail(`its attachment "${name}" is not an object`);
    return [name, joinBundle(bundle)] as const;
  });
  return { attachments: Object.fromEntries(joined) };
}

function parseResults(cell: JsonObject, fail: Fail, note: NoteRepair) {
  const { execution_count: count = null, outputs = [] } = cell;
  if (count !== null && typeof count !== "number") {
    return fail('its "execution_count" is not a number or null');
  }
  if (!Array.isArray(outputs)) return fail('its "outputs" field is not a list');
  if (cell["outputs"] === undefined) note('no "outputs"');
  return {
    execution_count: count,
    outputs: outputs.map((output, index) =>
      parseOutput(output, (reason) => fail(`output ${index + 1} ${reason}`), note),
    ),
  };
}

function withRepairedIds(cells: readonly Cell[], repairs: Repairs): readonly Cell[] {
  const identified = withIds(cells);
  for (const [index, { id }] of cells.entries()) {
    if (identified[index]?.id !== id) addRepair(repairs, describeIdDefect(id), index + 1);
  }
  return identified;
}

function describeIdDefect(id: unknown): string {
  if (id === undefined) return "no id";
  return isId(id) ? "the id of another cell" : "an id that Jupyter does not allow";
}

/** Parses JSON and reports the position of an error, which V8 does not always give. */
function parseJson(text: string, fail: Fail): unknown {
  const withoutBom = text.startsWith("\uFEFF") ? text.slice(1) : text;
  if (withoutBom.trim() === "") return fail("is empty, so it is not a notebook");
  try {
    return JSON.parse(withoutBom);
  } catch (error) {
    // Throwing at the first error skips the rest of a large file.
    const onError = (code: ParseErrorCode, offset: number): never => {
      const { line, column } = positionAt(withoutBom, offset);
      return fail(`is not valid JSON: ${describeJsonError(code)} at line ${line}, column ${column}`);
    };
    visit(withoutBom, { onError }, { disallowComments: true });
    return fail(`is not valid JSON: ${(error as Error).message}`);
  }
}

/** `CommaExpected` becomes "comma expected". */
function describeJsonError(code: ParseErrorCode): string {
  const words = printParseErrorCode(code).replaceAll(/(?<=[a-z])(?=[A-Z])/g, " ");
  return words.toLowerCase();
}

/** Parses an output, filling in missing fields so that the notebook can still be opened. */
function parseOutput(output: unknown, fail: Fail, note: NoteRepair): Output {
  if (!isRecord(output)) return fail("is not an object");
  const type = output["output_type"];
  switch (type) {
    case "stream": {
      const name = typeof output["name"] === "string" ? output["name"] : "stdout";
      return { ...output, output_type: type, name, text: parseText(output["text"], note) };
    }
    case "display_data":
      return { ...output, output_type: type, ...parseDataAndMetadata(output, note) };
    case "execute_result": {
      const count = output["execution_count"];
      const execution_count = typeof count === "number" ? count : null;
      return { ...output, output_type: type, execution_count, ...parseDataAndMetadata(output, note) };
    }
    case "error": {
      const ename = parseText(output["ename"], note);
      const evalue = parseText(output["evalue"], note);
      return {
        ...output,
        output_type: type,
        ename,
        evalue,
        traceback: parseTraceback(output["traceback"], note),
      };
    }
    default:
      note(`an output of the unknown type ${JSON.stringify(type)}, which is kept but not shown`);
      return { output_type: "unknown", stored: output };
  }
}

function parseText(value: unknown, note: NoteRepair): string {
  const text = joinLines(value);
  if (text === undefined) note("an output without its text");
  return text ?? "";
}

function parseTraceback(value: unknown, note: NoteRepair): readonly string[] {
  if (typeof value === "string") return value.split("\n");
  if (Array.isArray(value)) return value.map(String);
  note("an error without its traceback");
  return [];
}

function parseDataAndMetadata(
  output: JsonObject,
  note: NoteRepair,
): { readonly data: JsonObject; readonly metadata: JsonObject } {
  const { data, metadata } = output;
  if (!isRecord(data)) note("an output without its data");
  return { data: isRecord(data) ? joinBundle(data) : {}, metadata: isRecord(metadata) ? metadata : {} };
}

/** Records a defect that was repaired in the current cell. */
type NoteRepair = (defect: string) => void;

/** For each kind of defect, the 1-based numbers of the cells that had it. */
type Repairs = Map<string, Set<number>>;

function addRepair(repairs: Repairs, defect: string, cell: number): void {
  repairs.set(defect, (repairs.get(defect) ?? new Set<number>()).add(cell));
}

/** Formats cell numbers as `cell 2` or `cells 3, 4, 5 and 17 more`. */
function formatCellNumbers(cells: readonly number[]): string {
  if (cells.length === 1) return `cell ${cells[0]}`;
  const shown = cells.slice(0, 3).join(", ");
  return cells.length <= 3 ? `cells ${shown}` : `cells ${shown} and ${cells.length - 3} more`;
}

/** Thrown when a notebook file cannot be read or written. */
export class NotebookFileError extends Error {
  override readonly name = "NotebookFileError";
  readonly path: string;

  constructor(path: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.path = path;
  }
}

/** Thrown when a file is not a valid nbformat 4 notebook. */
export class NotebookFormatError extends Error {
  override readonly name = "NotebookFormatError";
  readonly path: string;

  constructor(path: string, reason: string) {
    super(`${path} ${reason}.`);
    this.path = path;
  }
}

/** Throws an error whose message is the file name followed by `reason`. */
type Fail = (reason: string) => never;
