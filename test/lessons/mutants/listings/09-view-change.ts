import type { Listing } from "../listing.ts";

const sorted = ".sort((a, b) => b.view - a.view)";

export const listing: Listing = {
  lesson: "09-byzantine",
  name: "09-byzantine, view change",
  protocol: ["pbft-rules"],
  except: ["pbftRules"],
  check: ["pbft-attacks"],
  unsafe: {
    "views are sorted as strings": ["b.view - a.view", "`${b.view}`.localeCompare(`${a.view}`)"],
    "the selection is not repeated": ["sameData(sent, due) && ", ""],
    "certificates are not checked": [" && rules.isSoundViewChange(one, verifier)", ""],
    "two view-change messages are enough": ["< group.quorum", "< 2"],
    "the lowest view wins": ["b.view - a.view", "a.view - b.view"],
    "the first certificate wins": [sorted, ""],
    "the last certificate wins": [sorted, ".reverse()"],
    "one view-change message is ignored": ["viewChanges.flatMap", "viewChanges.slice(1).flatMap"],
    "nothing is carried over": ["length: last", "length: 0"],
    "only the first sequence number is carried over": ["length: last", "length: Math.min(last, 1)"],
    "certificates for other sequence numbers count": ["prePrepare.sequence === sequence", "true"],
    "the new view keeps the request reported most often": [
      "candidates.sort((a, b) => b.view - a.view)",
      "[...candidates].sort((a, b) => candidates.filter((c) => c.digest === b.digest).length - candidates.filter((c) => c.digest === a.digest).length || b.view - a.view)",
    ],
  },
  harmless: {
    "A sequence number for which no certificate is reported may be given the null request.": [
      "chosenBatches: 0 → 1",
    ],
    "Array.from treats a negative length as 0.": ["chosenBatches: 0 → (-1)"],
    "A batch is an array, and so never falsy.": [
      "chosenBatches: candidates.sort((a, b) => b.view - a.view)[0]?.batch ?? [] → ((candidates.sort((a, b) => b.view - a.view)[0]?.batch) || ([]))",
    ],
  },
  surviving: {
    "reports that were made for another view": [
      "isJustified: one.view === view && rules.isSoundViewChange(one, verifier) → rules.isSoundViewChange(one, verifier)",
      "isJustified: one.view === view → true",
    ],
    "forged signatures": [
      "isJustified: sameData(sent, due) && prePrepares.every((one) => keys.isGenuine(one)) → sameData(sent, due)",
    ],
  },
};
