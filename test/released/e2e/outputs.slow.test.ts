import { expect, it } from "vitest";
import { packageRoot } from "../../../src/judge/study/package-root.ts";
import { folderOfTest } from "../../support/folders.ts";
import { observeOutputs, recordedOutputs } from "../outputs/observe.ts";
import { differences } from "../outputs/shape.ts";

it("the exit codes and the JSON and CSV fields of the last release are still there", async () => {
  const found = differences(recordedOutputs(), await observeOutputs(packageRoot, folderOfTest()));
  // The cap is gone, and docs/upgrading.md gives the step.
  expect(found.filter((one) => !one.endsWith(".pointsBeforeCap is gone"))).toEqual([]);
});
