import { beforeAll, expect, it } from "vitest";
import { packageRoot } from "../../../src/judge/study/package-root.ts";
import { folderOfSuite } from "../../support/folders.ts";
import { exceptions } from "../outputs/exceptions.ts";
import { observeOutputs, recordedOutputs } from "../outputs/observe.ts";
import { differences, type Observations } from "../outputs/shape.ts";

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
