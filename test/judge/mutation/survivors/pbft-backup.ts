const anyOrder = "The backups of a certificate may come in any order.";
const anyMessage =
  "A prepared request has both a pre-prepare and votes, and each of them names the same ordering.";
const sameView =
  "Only one digest prepares in a view, so a certificate from the same view is the same certificate.";
const noCertificate = "Without an earlier certificate, the comparison is false for every view.";
const surplus = "A surplus view change that repeats a sender may be accepted.";

export const equivalent = {
  'certificates: kind !== "pre-prepare" || sequence <= stable → sequence <= stable': anyMessage,
  'certificates: kind !== "pre-prepare" → false': anyMessage,
  'certificates: kind !== "pre-prepare" → kind === "pre-prepare"': anyMessage,
  "certificates: (latest.get(sequence)?.view ?? -1) >= view → (latest.get(sequence)?.view ?? -1) > view":
    sameView,
  "certificates: latest.get(sequence)?.view ?? -1 → ((latest.get(sequence)?.view) || (-1))": sameView,
  "certificates: latest.get(sequence)?.view ?? -1 → latest.get(sequence)?.view": noCertificate,
  "certificates: 1 → 2": noCertificate,
  "ordersOf: 0 → (-1)": "There is always a view change, and its stable checkpoint is at least 0.",
  "ordersOf: latest?.digest ?? null → ((latest?.digest) || (null))":
    "A digest that has prepared is never empty.",
  "isJustified: order?.sequence → order.sequence": "The two lists are already known to have the same length.",
};

export const allowed = {
  "sendersOf: [...new Set(votes.map(({ replica }) => replica))].sort((a, b) => a - b) → [...new Set(votes.map(({ replica }) => replica))]":
    anyOrder,
  "sendersOf: a - b → a + b": anyOrder,
  "isJustified: replica === primaryOf(view, faults) && voters.size >= 2 * fa… voters.size === viewChanges.length → replica === primaryOf(view, faults) && voters.size >= 2 * faults + 1":
    surplus,
  "isJustified: voters.size === viewChanges.length → true": surplus,
};
