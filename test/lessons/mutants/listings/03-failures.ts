import type { Listing } from "../listing.ts";

export const listing: Listing = {
  lesson: "03-failures",
  protocol: ["listing"],
  check: ["listing-check"],
  unsafe: {
    "the ballot is not durable": ['"round", ', ""],
    "the promise is not durable": ['"promised", ', ""],
    "the vote is not durable": [', "accepted"]', "]"],
    "a restart resumes the ballot": ['"round", ', '"round", "ballot", '],
    "a vote does not raise the promise": [
      "    this.promised = ballot;\n    this.accepted",
      "    this.accepted",
    ],
    "the vote is saved after the reply": [
      " R: this.save();\n",
      "",
      '"accepted", { ballot, value });',
      '"accepted", { ballot, value });\n    this.save();',
    ],
    "an acceptor skips the write when it accepts the same value again": [
      "    this.accepted = { ballot, value };\n R: this.save();",
      "    const isNew = this.accepted?.value !== value;\n    this.accepted = { ballot, value };\n    if (isNew) this.save();",
    ],
  },
  harmless: {},
  surviving: {},
};
