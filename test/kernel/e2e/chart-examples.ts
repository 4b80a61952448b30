import { readFileSync } from "node:fs";
import { join } from "node:path";

const manual = readFileSync(join(import.meta.dirname, "../../../docs/kernel.md"), "utf8");
const section = manual.split("### Charts")[1]!.split("\n#")[0]!;

/** The cells in the manual's section on charts. */
export const chartExamples = [...section.matchAll(/```ts\n(.*?)```/gs)].map(([, code]) => code!);
