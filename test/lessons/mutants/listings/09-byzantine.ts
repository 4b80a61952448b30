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
    "a pre-prepare for another view is accepted": ["view !== this.view || from", "from"],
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
  harmless: {
    "Any negative number stands for no view.": ["Replica: 1 → 2"],
    "The backups refuse a pre-prepare that the primary should not have sent.": [
      "Replica: this.id !== this.primary || !this.areEnough(reports) → false",
      "Replica: this.id !== this.primary || !this.areEnough(reports) → ((this.id !== this.primary) && (!this.areEnough(reports)))",
      "Replica: this.id !== this.primary || !this.areEnough(reports) → this.id !== this.primary",
      "Replica: this.id !== this.primary || !this.areEnough(reports) → !this.areEnough(reports)",
      "Replica: this.id !== this.primary → false",
      "Replica: this.forcedBy(reports) ?? value → ((this.forcedBy(reports)) || (value))",
    ],
    "A vote is sent again, and its sender is counted once.": [
      "Replica: this.id !== from → true",
      "Replica: !sameData(vote, this.supported) || this.prepares.size >= this.quorum → !sameData(vote, this.supported)",
      "Replica: this.prepares.size >= this.quorum → false",
      "Replica: this.prepares.size >= this.quorum → this.prepares.size > this.quorum",
    ],
    "A quorum of commits is proof enough, in any view and without a certificate of its own.": [
      "Replica: vote.view !== this.view || this.hasExecuted → this.hasExecuted",
      "Replica: vote.view !== this.view → false #2",
      "Replica: !sameData(vote, this.supported) || this.prepares.size < this.quorum → !sameData(vote, this.supported)",
      "Replica: this.prepares.size < this.quorum → false #2",
    ],
    "`areEnough` counts only the reports for the current view.": [
      "Replica: this.reports.clear(); → ;",
      "Replica: report.view === this.view && this.id === this.primary → this.id === this.primary",
      "Replica: report.view === this.view → true",
    ],
    "A larger quorum is safe, and with four replicas it is the same.": [
      "Replica: Math.floor((this.n - 1) / 3) → Math.ceil((this.n - 1) / 3)",
      "Replica: this.n - 1 → this.n + 1",
      "Replica: 1 → 2 #2",
      "Replica: 1 → (0) #2",
      "Replica: 3 → (2)",
    ],
  },
  surviving: {
    "that a request is executed only once": [
      "Replica: vote.view !== this.view || this.hasExecuted → false",
      "Replica: vote.view !== this.view || this.hasExecuted → ((vote.view !== this.view) && (this.hasExecuted))",
      "Replica: vote.view !== this.view || this.hasExecuted → vote.view !== this.view",
      "Replica: this.hasExecuted = true; → ;",
      "Replica: true → false",
    ],
  },
};
