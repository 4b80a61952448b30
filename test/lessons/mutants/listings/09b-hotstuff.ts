import type { Listing } from "../listing.ts";

const commitRule = "b0 !== null && b0.view === b2.view - 2 ? b0 : null";
const consecutive = "b0.view === b2.view - 2";

export const listing: Listing = {
  lesson: "09b-hotstuff",
  protocol: ["hotstuff-rules"],
  check: ["hotstuff-forks"],
  stalling: {
    "the views of votes are compared as strings": ["block.view > vheight", "`${block.view}` > `${vheight}`"],
  },
  unsafe: {
    "the views of QCs are compared as strings": [
      "justify.view > lockedQC.view",
      "`${justify.view}` > `${lockedQC.view}`",
    ],
    "an empty block is always safe": [
      "{ justify }",
      "{ justify, commands }",
      "|| hasLaterQC",
      "|| hasLaterQC || commands.length === 0",
    ],
    "a replica votes twice in a view": ["block.view > vheight", "true"],
    "locks are ignored": ["isChildOfLock || hasLaterQC", "true"],
    "any QC releases the lock": ["justify.view > lockedQC.view", "justify.view > 0"],
    "the QC just before the lock releases it": [
      "justify.view > lockedQC.view",
      "justify.view >= lockedQC.view - 1",
    ],
    "a later block releases the lock": ["{ justify }", "{ justify, view }", "justify.view >", "view >"],
    "an old QC moves the lock back": ["qc.view > lockedQC.view", "true"],
    "a replica never locks": ["=> b2.justify", "=> null"],
    "a replica locks one certificate late": ["({ b2 }) => b2.justify", "({ b1 }) => b1?.justify ?? null"],
    "the first certificate commits": [commitRule, "b2"],
    "the second certificate commits": [
      "{ b2, b0 }",
      "{ b2, b1 }",
      commitRule,
      "b1?.view === b2.view - 1 ? b1 : null",
    ],
    "the views need not be consecutive": [consecutive, "true"],
    "a gap may follow the first block": [consecutive, "b2.justify.view === b2.view - 1"],
    "a gap may follow the second block": [consecutive, "b2.justify.view === b0.view + 1"],
    "a lock expires after five views": [
      "safeNode({ justify }, lockedQC)",
      "safeNode({ justify, view }, lockedQC)",
      "return isChildOfLock || hasLaterQC;",
      "return isChildOfLock || hasLaterQC || view > lockedQC.view + 5;",
    ],
  },
  harmless: {
    "At most one block per view is certified, so a QC from the lock's view is for the locked block.": [
      "hotStuffRules: justify.view > lockedQC.view → justify.view >= lockedQC.view",
      "hotStuffRules: qc.view > lockedQC.view → qc.view >= lockedQC.view",
    ],
  },
  surviving: {},
};
