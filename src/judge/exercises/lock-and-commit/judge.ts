import { nullable, object } from "valibot";
import { hotStuffPhrases } from "../../../protocols/hotstuff/index.ts";
import { branchesModel, type ChainChoices } from "../../../course/scenarios/index.ts";
import { exerciseOfFunctions } from "../../core/exercise.ts";
import { modelCheck } from "../../core/model-check.ts";
import { withPlayableRun } from "../../core/playable.ts";
import { whole } from "../../core/shapes.ts";
import { chains, executesFirstOfThree } from "./chains.ts";
import { forks } from "./forks.ts";
import { mutants } from "./mutants.ts";

const block = nullable(object({ view: whole }));

export const exercise = exerciseOfFunctions<ChainChoices>("lock-and-commit", {
  harm: "two correct replicas execute conflicting blocks",
  answers: { locks: block, commits: block },
  points: 9,
  cases: [
    {
      name: "never lets two correct replicas execute conflicting blocks, even under a faulty leader",
      points: 0,
      isRun: true,
      why: "A replica that executes a block relies on the others: a quorum must already be locked on it, so that no conflicting branch can be certified.",
      run: withPlayableRun(forks("agreement"), (module) =>
        modelCheck(branchesModel(module), hotStuffPhrases),
      ),
    },
    {
      name: "locks on a block once a quorum has seen its certificate",
      points: 0,
      hint: 2,
      why: "One certificate later, some replica may execute this block. By then, the locks of a quorum are all that keeps a conflicting branch from being certified.",
      run: chains("locks in time"),
    },
    {
      name: "does not lock on a block whose certificate the next leader may not know",
      points: 0,
      hint: 3,
      why: "Locking this early is safe, but it costs responsiveness: the replica may be the only one that has seen the certificate, and it then refuses the block of a correct leader.",
      run: chains("locks no sooner"),
    },
    {
      name: "executes a block exactly when it begins a chain of three consecutive views",
      points: 2,
      hint: 1,
      why: "With responsive locking, it takes the third certificate in a row to show that a quorum is locked on the first block. Until then the block can be replaced, and from then on there is no reason to wait.",
      run: chains("commits"),
    },
    {
      name: "executes the first of three blocks in consecutive views, and neither of two",
      points: 2,
      hint: 1,
      why: "This is the three-chain rule in its plainest case, with no view missing.",
      run: executesFirstOfThree,
    },
  ],
  mutants,
});
