const skips = "A node may skip rounds.";

export const equivalent = {
  "nextBallot: seen?.round ?? 0 → ((seen?.round) || (0))": "The only falsy round is 0.",
};

export const allowed = {
  "nextBallot: 0 → 1": skips,
  "nextBallot: 1 → 2": skips,
};
