import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { folderOfTest } from "./folders.ts";

/** Lets a test decide when code in a kernel continues, where a timer in the cell would race with the test. */
export function newGate() {
  const file = join(folderOfTest(), "open");
  const isOpen = `process.getBuiltinModule("node:fs").existsSync(${JSON.stringify(file)})`;
  return {
    /** An expression for a cell: whether the gate has been opened. */
    isOpen,
    /** A statement for a cell: waits until the gate has been opened. */
    wait: `while (!${isOpen}) await new Promise((poll) => setTimeout(poll, 5));`,
    open: (): void => writeFileSync(file, ""),
  };
}
