const whole = "The arguments are whole numbers, so there is nothing to round.";
const anyFormula = "Any formula with valid ranges that ends the duels in time is correct.";

export const equivalent = {
  "backoff: Math.floor(Math.min(cap, ceiling)) → Math.ceil(Math.min(cap, ceiling))": whole,
};

export const allowed = {
  "mostDoublings: 30 → 31": anyFormula,
  "mostDoublings: 30 → (29)": anyFormula,
  "backoff: 2 ** Math.min(attempt - 1, mostDoublings) → 2 * Math.min(attempt - 1, mostDoublings)": anyFormula,
  "backoff: 2 → 3": anyFormula,
  "backoff: attempt - 1 → attempt + 1": anyFormula,
  "backoff: 1 → 2": anyFormula,
  "backoff: 1 → (0)": anyFormula,
  "backoff: 0 → 1": anyFormula,
};
