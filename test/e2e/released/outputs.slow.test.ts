import { beforeAll, expect, it } from "vitest";
import { packageRoot } from "../../../src/programs/study/package-root.ts";
import { folderOfSuite } from "../../folders.ts";
import { exceptions } from "../../released/outputs/exceptions.ts";
import { observeOutputs, recordedOutputs } from "../../released/outputs/observe.ts";
import { differences, type Observations } from "../../released/outputs/shape.ts";

const folder = folderOfSuite();
let today: Observations;
beforeAll(async () => {
  today = await observeOutputs(packageRoot, folder);
});

it.each(Object.keys(exceptions))(
  "the exit codes and the JSON and CSV fields of %s are still there",
  (release) => {
    const allowed = exceptions[release]!.flatMap((exception) => exception.differences);
    expect(differences(recordedOutputs(release), today).toSorted()).toEqual(allowed.toSorted());
  },
);
