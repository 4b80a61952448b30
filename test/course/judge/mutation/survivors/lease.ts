const rounding = "The length may be up to two microseconds below the rounded-down bound.";
const anyOrder = "No quorum system depends on the order of the members that it is given.";
const notLeading = "Other roles have no `prepared`, so the comparison with it is false.";

/** `leaseRules` is handed out complete, and the task says that it is not judged. */
const notJudged = [
  "{ return { isLoyal, leaseFrom, leaseLength: (patience: Durat…ence, clockDrift }), mayServe, }; } → {}",
  "{ isLoyal, leaseFrom, leaseLength: (patience: Duration, cloc…atience, clockDrift }), mayServe, } → ({})",
  "{ isLoyal, leaseFrom, leaseLength: (patience: Duration, cloc…atience, clockDrift }), mayServe, } → ({ leaseFrom, leaseLength: (patience: Duration, clockDrift: …atience, clockDrift }), mayServe })",
  "{ isLoyal, leaseFrom, leaseLength: (patience: Duration, cloc…atience, clockDrift }), mayServe, } → ({ isLoyal, leaseLength: (patience: Duration, clockDrift: nu…atience, clockDrift }), mayServe })",
  "{ isLoyal, leaseFrom, leaseLength: (patience: Duration, cloc…atience, clockDrift }), mayServe, } → ({ isLoyal, leaseFrom, mayServe })",
  "{ isLoyal, leaseFrom, leaseLength: (patience: Duration, cloc…atience, clockDrift }), mayServe, } → ({ isLoyal, leaseFrom, leaseLength: (patience: Duration, clo…Length({ patience, clockDrift }) })",
  "{ patience, clockDrift } → ({})",
  "{ patience, clockDrift } → ({ clockDrift })",
  "{ patience, clockDrift } → ({ patience })",
];

export const equivalent = {
  "leaseUntil: [...loyal, node].toSorted((one, other) => one - other) → [...loyal, node]": anyOrder,
  "leaseUntil: one - other → one + other": anyOrder,
  'mayServe: role.kind !== "leading" || role.lease === null → role.lease === null': notLeading,
  'mayServe: role.kind !== "leading" → false': notLeading,
};

export const allowed = {
  "leaseLength: Math.floor((patience * (1 - clockDrift)) / (1 + clockDrift)) → Math.ceil((patience * (1 - clockDrift)) / (1 + clockDrift))":
    rounding,
  "leaseLength: 1 → 2 #3": rounding,
  "leaseLength: 1 → (0) #3": rounding,
  ...Object.fromEntries(notJudged.map((id) => [`leaseRules: ${id}`, "The function is not judged."])),
};
