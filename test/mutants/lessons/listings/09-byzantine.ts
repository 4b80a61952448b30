import type { Listing } from "../listing.ts";

export const listing: Listing = {
  lesson: "09-byzantine",
  protocol: ["listing"],
  check: ["listing-check"],
  unsafe: {
    "the lowest view wins": ["b.view - a.view", "a.view - b.view"],
    "views are sorted as strings": ["b.view - a.view", "`${b.view}`.localeCompare(`${a.view}`)"],
    "the first certificate wins": [".sort((a, b) => b.view - a.view)", ""],
    "the last certificate wins": [".sort((a, b) => b.view - a.view)", ".reverse()"],
    "an empty request counts as no certificate": ["return highest ?", "return highest?.value ?"],
    "a quorum is f + 1": ["Math.floor((this.n + this.faults) / 2)", "this.faults"],
    "one prepare too few": ["F: if (this.prepares.size <", "F: if (this.prepares.size + 1 <"],
    "one commit too few": ["H: if (this.commits.size <", "H: if (this.commits.size + 1 <"],
    "a report counts three times": ["new Set(signers).size", "signers.length"],
    "reports for an older view count": [".filter(({ view }) => view === this.view)", ""],
    "prepares for another request count": [
      "!sameData(vote, this.supported) || this.prepares.size >=",
      "this.prepares.size >=",
    ],
    "the prepares of an earlier view are kept": [
      "this.prepares = new Set([from]);",
      "if (this.prepares.size >= this.quorum) this.prepares.clear();\n    this.prepares.add(from);",
    ],
  },
  harmless: {},
  surviving: {},
};
