import type { CellError, Position } from "../worker/protocol.ts";

/** The numbered lines around `position`, with a caret below the column. */
export function codeFrame(source: string, position: Position): string {
  const lines = source.split("\n");
  const first = Math.max(1, position.line - 2);
  const last = Math.min(lines.length, position.line + 2);
  const width = String(last).length;
  const frame: string[] = [];
  for (let line = first; line <= last; line += 1) {
    const marker = line === position.line ? ">" : " ";
    frame.push(`${marker} ${String(line).padStart(width)} | ${lines[line - 1] ?? ""}`.trimEnd());
    if (line === position.line) {
      frame.push(`  ${" ".repeat(width)} | ${" ".repeat(position.column - 1)}^`);
    }
  }
  return frame.join("\n");
}

export function positionAt(text: string, offset: number): Position {
  const before = text.slice(0, offset);
  const lineStart = before.lastIndexOf("\n") + 1;
  return { line: before.split("\n").length, column: offset - lineStart + 1 };
}

/** Converts a zero-based line and character to an offset in `text`. */
export function offsetAt(text: string, line: number, character: number): number {
  const before = text.split("\n").slice(0, line);
  return before.reduce((sum, previous) => sum + previous.length + 1, 0) + character;
}

/** A syntax error in a cell, with its position. */
export class CellSyntaxError extends Error {
  override readonly name = "SyntaxError";
  readonly position: Position;
  /** The source lines around the position. */
  readonly frame: string;

  constructor(message: string, source: string, offset: number) {
    super(message);
    this.position = positionAt(source, offset);
    this.frame = codeFrame(source, this.position);
  }
}

/** @param label the cell's name in tracebacks. */
export function syntaxError({ message, position, frame }: CellSyntaxError, label: string): CellError {
  const location = `${label}:${position.line}:${position.column}`;
  return {
    ename: "SyntaxError",
    evalue: message,
    traceback: [frame, `SyntaxError: ${message}\n    at ${location}`],
  };
}

/** Jupyter counts characters in Unicode code points; JavaScript and TypeScript use UTF-16 code units. */
export function toCodeUnits(text: string, codePoints: number): number {
  let units = 0;
  for (let remaining = codePoints; remaining > 0 && units < text.length; remaining -= 1) {
    units += (text.codePointAt(units) ?? 0) > 0xff_ff ? 2 : 1;
  }
  return units;
}

export function toCodePoints(text: string, codeUnits: number): number {
  return Array.from(text.slice(0, codeUnits)).length;
}
