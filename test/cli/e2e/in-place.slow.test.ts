import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { folderOfTest, writeFiles } from "../../support/folders.ts";
import { program } from "../../support/program.ts";

const files = {
  "report.json": JSON.stringify({ version: 1, seed: 1, exercises: ["quorum"], grades: [] }),
};
const sweep = "experiment quorum-latency --seeds 2 --no-cache --jobs 1";

it.each([
  [
    "verify single-decree --exact --max-states 50 --save-search same",
    "verify single-decree --exact --max-states 100 --resume same --save-search same",
  ],
  [`${sweep} --out same`, `${sweep} --baseline same --out same`],
  [`${sweep} --shard 0/1 --out same`, "experiment merge same --out same"],
  [
    "grade --from report.json --format json --out same",
    "grade --from same --compare same --format json --out same",
  ],
])("after paxoslab %s, paxoslab %s updates that file", (first, second) => {
  const cwd = writeFiles(folderOfTest(), files);
  for (const command of [first, second]) {
    const { stderr } = spawnSync(process.execPath, [program, ...command.split(" ")], {
      cwd,
      encoding: "utf8",
    });
    expect(stderr).toContain("Wrote same");
  }
});
