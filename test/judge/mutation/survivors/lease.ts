const rounding = "The length may be up to two microseconds below the rounded-down bound.";
const anyOrder = "No quorum system depends on the order of the members that it is given.";
const notLeading = "Other roles have no `prepared`, so the comparison with it is false.";

export const equivalent = {
  "leaseUntil: [...refusing, node].toSorted((one, other) => one - other) → [...refusing, node]": anyOrder,
  "leaseUntil: one - other → one + other": anyOrder,
  'mayServe: role.kind !== "leading" || role.lease === null → role.lease === null': notLeading,
  'mayServe: role.kind !== "leading" → false': notLeading,
};

export const allowed = {
  "leaseLength: Math.floor((timeout * (1 - clockDrift)) / (1 + clockDrift)) → Math.ceil((timeout * (1 - clockDrift)) / (1 + clockDrift))":
    rounding,
  "leaseLength: 1 → 2 #3": rounding,
  "leaseLength: 1 → (0) #3": rounding,
};
