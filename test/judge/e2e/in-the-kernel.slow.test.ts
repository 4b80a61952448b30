import { appendFile, cp } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { handedOut } from "../../../src/judge/study/stubs.ts";
import { newSession } from "../../kernel/e2e/session.ts";
import { folderOfTest } from "../../support/folders.ts";

it("check() in a cell displays the verdict, with the calls that reproduce the failure", async () => {
  const folder = folderOfTest();
  await cp(handedOut("learner"), join(folder, "exercises/learner"), { recursive: true });
  const session = await newSession({ cwd: folder });
  const ask = `import { check } from "paxoslab/study";\nawait check("learner")`;
  const untouched = await session.run(ask);
  expect(JSON.stringify(untouched.messages)).toMatch(
    /<p>Not started yet\. Write your solution in [^<]*learner\.ts; .*npx paxoslab check learner/,
  );

  await appendFile(join(folder, "exercises/learner/learner.ts"), "// begun\n");
  const { shown, error } = await session.run(ask);
  expect(error).toBeUndefined();
  const [, data] = shown.find(([type]) => type === "execute_result")!;
  expect(data["text/html"]).toMatch(/^<div class="paxoslab-judged">.*The learner: \d+ of \d+ points;/);
  expect(data["text/html"]).toMatch(/<pre [^>]*>[^<]*console\.log\(/);
  expect(data["text/plain"]).toContain("To reproduce it, paste this at the end of your file:");
});
