import { boolean } from "valibot";
import { exerciseOfFunctions } from "../../core/exercise.ts";
import { entries } from "./entries.ts";
import { mutants, type CompactionModule } from "./mutants.ts";

export const exercise = exerciseOfFunctions<CompactionModule>("compaction", {
  harm: "a chosen command is lost",
  answers: { mayForget: boolean() },
  points: 8,
  cases: [
    {
      name: "keeps an entry that is not known to be chosen",
      points: 2,
      needs: ["deletes an entry that is in the snapshot", "does not wait for a silent node"],
      hint: 1,
      why: "The entry may be chosen without this node knowing it, and the next leader can find that out only from the promises.",
      run: entries("not chosen"),
    },
    {
      name: "keeps an entry that is chosen, but not in its snapshot",
      points: 2,
      needs: ["deletes an entry that is in the snapshot", "does not wait for a silent node"],
      hint: 2,
      why: "After a restart, a node rebuilds its state from the snapshot and the entries that follow it, so it needs every one of them.",
      run: entries("not in the snapshot"),
    },
    {
      name: "loses no chosen command when the leader fails",
      points: 0,
      isRun: true,
      why: "The client has been told that its command succeeded, and a new leader knows only what the nodes still have on disk.",
      run: entries("durability"),
    },
    {
      name: "keeps an entry that another node still needs",
      points: 1,
      needs: ["deletes an entry that is in the snapshot", "does not wait for a silent node"],
      hint: 3,
      why: "Nothing would be lost, but the other node would have to fetch the whole snapshot instead of a few entries.",
      run: entries("needed"),
    },
    {
      name: "deletes an entry that is in the snapshot and that no node needs",
      points: 1,
      needs: [
        "keeps an entry that is not known to be chosen",
        "keeps an entry that is chosen",
        "keeps an entry that another node still needs",
      ],
      hint: 2,
      why: "The snapshot already contains the effect of the entry, and a node that keeps both eventually fills its disk.",
      run: entries("redundant"),
    },
    {
      name: "does not wait for a silent node",
      points: 1,
      needs: ["keeps an entry that another node still needs"],
      hint: 3,
      why: "A silent node may never return, and the log would then grow without bound. If it does return, it gets the snapshot.",
      run: entries("silent"),
    },
  ],
  mutants,
});
