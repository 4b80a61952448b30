const lateVote = "Either vote is allowed once the outcome has arrived.";
const zero = "Amounts are whole numbers, and an amount of 0 adds nothing to the sum.";

export const equivalent = {
  "prepare: amount < 0 → amount <= 0": zero,
  "prepare: 0 → 1": zero,
  "prepare: 1 → 2": "Any negative balance refuses an account that is not open.",
  "finish: book.outcomes[transfer] !== undefined → false":
    "A repeated outcome is the same outcome, and finds no prepared changes left to apply.",
  'finish: [] → ["mutant"]':
    "Only an abort can arrive for a transfer that is not prepared, and it applies nothing.",
};

export const allowed = {
  'prepare: outcome === "commit" → true': lateVote,
  'prepare: outcome === "commit" → false': lateVote,
  'prepare: outcome === "commit" → outcome !== "commit"': lateVote,
  'prepare: "commit" → ""': lateVote,
};
