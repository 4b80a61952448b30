import { onTestFinished, vi } from "vitest";

/** Captures messages and warnings until the running test ends. @returns a function that gives all of them so far. */
export function captureTerminal(): () => string {
  let output = "";
  const capture = (text: unknown): boolean => {
    output += `${String(text).trimEnd()}\n`;
    return true;
  };
  const spies = [
    vi.spyOn(process.stderr, "write").mockImplementation(capture),
    vi.spyOn(console, "log").mockImplementation(capture),
  ];
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
  return () => output;
}
