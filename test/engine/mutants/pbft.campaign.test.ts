import { sameData } from "../../../src/protocols/core/index.ts";
import { unauthenticated } from "../../../src/protocols/byzantine/index.ts";
import { soundRules, type Rules } from "../../../src/protocols/pbft/index.ts";
import type { KeyValueCommand } from "../../../src/protocols/services/index.ts";
import { stormOver, type Cast } from "../../protocols/conformance/pbft-storms.ts";
import { testByStorms, type Trial, type Trials } from "./by-storms.ts";

const sound = soundRules<KeyValueCommand>();

/** One of four is faulty. `from` is the first storm that is worth the time. */
const trialOf =
  (cast: Omit<Cast, "count">, from = 1): Trial =>
  (seed) =>
    stormOver({ count: 4, ...cast }, from - 1 + seed).complaint?.problem ?? null;

const withRules = (behaviour: Cast["behaviour"], rules: Partial<Rules<KeyValueCommand>>): Trial =>
  trialOf({ behaviour, options: { rules } });

/** Those that storms find. */
const mutants: Trials = {
  "executed at prepared": withRules("lying", { isCommitted: () => true, mayExecute: sound.isPrepared }),
  "a new view is believed unverified": trialOf(
    { behaviour: "lying", about: ["new-view"], options: { rules: { isJustified: () => true } } },
    170,
  ),
  "a view change is believed unverified": trialOf(
    { behaviour: "lying", about: ["view-change"], options: { rules: { isSoundViewChange: () => true } } },
    160,
  ),
  "a state is believed without the proof of its checkpoint": withRules("lying", {
    isSoundState: () => true,
  }),
  "a new view carries nothing over": withRules(null, { chosenBatches: () => [] }),
  "a new view leaves gaps where nothing has prepared": withRules("equivocating", {
    chosenBatches: (viewChanges) => sound.chosenBatches(viewChanges).filter(({ batch }) => batch.length > 0),
  }),
  "a client trusts one reply": withRules("lying", {
    believed: ([first]) => (first === undefined ? null : { result: first.result }),
  }),
  "a client trusts the majority of the replies that it has": withRules("lying", {
    believed: (replies) => {
      const found = replies.find(
        ({ result }) => 2 * replies.filter((other) => sameData(other.result, result)).length > replies.length,
      );
      return found === undefined ? null : { result: found.result };
    },
  }),
  "replies of one sender are counted twice": withRules("lying", {
    counted: (votes, vote) => (vote.kind === "reply" ? [...votes, vote] : sound.counted(votes, vote)),
  }),
  "nobody checks who says something": trialOf({
    behaviour: "lying",
    options: { authentication: unauthenticated },
  }),
  "any two of four are a quorum": trialOf({
    behaviour: "equivocating",
    options: { group: { nodes: 4, faults: 1, quorum: 2 } },
  }),
};

const rightVariants: Trials = {
  "a client waits for a quorum of replies": withRules("lying", {
    believed: (replies, group) => sound.believed(replies, { ...group, faults: group.quorum - 1 }),
  }),
  "no water marks": withRules("equivocating", { isInWindow: (sequence, low) => sequence > low }),
};

testByStorms({ mutants, rightVariants, patience: 200, storms: 10 });
