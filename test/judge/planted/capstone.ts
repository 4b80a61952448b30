import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference } from "../../../src/judge/exercises/capstone/mutants.ts";

export const planted = variationsOf(reference, {
  "proposes two commands of its clients at most": {
    proposals: (campaign, first, own, valuesToPropose) =>
      reference.proposals(campaign, first, own.slice(0, 2), valuesToPropose),
  },
  "executes at most 16 values after a crash": {
    recovered(disk) {
      const { replay, ...rest } = reference.recovered(disk);
      return { ...rest, replay: replay.slice(0, 16) };
    },
  },
  "passes only the first three promises to valuesToPropose": {
    proposals: ({ slot, promises }, first, own, valuesToPropose) =>
      reference.proposals({ slot, promises: promises.slice(0, 3) }, first, own, valuesToPropose),
  },
});

export const contrived = variationsOf(reference, {
  "drops the promise of node 0": {
    proposals: (campaign, first, own, valuesToPropose) =>
      reference.proposals(
        { ...campaign, promises: campaign.promises.filter(({ node }) => node !== 0) },
        first,
        own,
        valuesToPropose,
      ),
  },
});
