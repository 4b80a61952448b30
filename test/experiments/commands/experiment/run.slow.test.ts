import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { folderOfSuite } from "../../../support/folders.ts";

const folder = folderOfSuite();
const bin = fileURLToPath(new URL("../../../../src/cli/bin.ts", import.meta.url));

test("an experiment that reads a data file reports that file's current content", () => {
  writeFileSync(
    join(folder, "delay.mjs"),
    `import { readFileSync } from "node:fs";
    const delay = Number(readFileSync("delay.txt", "utf8"));
    export default {
      name: "delay", question: "How long?", seeds: 2, parameters: { hops: [1] },
      measures: { took: { title: "time", unit: "ms" } },
      run: () => ({ took: delay }),
    };`,
  );
  for (const delay of ["417", "863"]) {
    writeFileSync(join(folder, "delay.txt"), delay);
    const options = { cwd: folder, encoding: "utf8", stdio: "pipe" } as const;
    expect(execFileSync(process.execPath, [bin, "experiment", "delay.mjs"], options)).toContain(delay);
  }
});
