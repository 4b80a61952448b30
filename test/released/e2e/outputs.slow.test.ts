import { beforeAll, expect, it } from "vitest";
import { packageRoot } from "../../../src/judge/study/package-root.ts";
import { folderOfSuite } from "../../support/folders.ts";
import { chains, namesIn } from "../outputs/commands.ts";
import { exceptions } from "../outputs/exceptions.ts";
import { observeOutputs, recordedOutputs } from "../outputs/observe.ts";
import { differences, type Observations } from "../outputs/shape.ts";
import { inTurn } from "../../support/turns.ts";

const folder = folderOfSuite();
const share = inTurn(chains);
const leftOut = chains.filter((chain) => !share.includes(chain)).flatMap(namesIn);
const isInTurn = (difference: string): boolean => !leftOut.some((name) => difference.startsWith(`${name}: `));

let today: Observations;
beforeAll(async () => {
  today = await observeOutputs(packageRoot, folder, share);
});

it.each(Object.keys(exceptions))(
  "the exit codes and the JSON and CSV fields of %s are still there",
  (release) => {
    const allowed = exceptions[release]!.flatMap((exception) => exception.differences);
    expect(differences(recordedOutputs(release), today).filter(isInTurn).toSorted()).toEqual(
      allowed.filter(isInTurn).toSorted(),
    );
  },
);
