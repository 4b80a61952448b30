/** `reconfigurationRules` is handed out complete, and the task says that it is not judged. */
const notJudged = [
  '{ const membership: Membership = { kind: "initial" }; const …, governs, hasVote, isPrepared }; } → {}',
  '{ kind: "initial" } → ({})',
  '{ kind: "initial" } → ({ })',
  '"initial" → ""',
  "[{ number: 0, from: 0, membership }] → []",
  "{ number: 0, from: 0, membership } → ({})",
  "{ number: 0, from: 0, membership } → ({ from: 0, membership })",
  "{ number: 0, from: 0, membership } → ({ number: 0, membership })",
  "{ number: 0, from: 0, membership } → ({ number: 0, from: 0 })",
  "0 → 1",
  "0 → (-1)",
  "0 → 1 #2",
  "0 → (-1) #2",
  "0 → 1 #3",
  "0 → (-1) #3",
  "{ inForceFrom, governs, hasVote, isPrepared } → ({})",
  "{ inForceFrom, governs, hasVote, isPrepared } → ({ governs, hasVote, isPrepared })",
  "{ inForceFrom, governs, hasVote, isPrepared } → ({ inForceFrom, hasVote, isPrepared })",
  "{ inForceFrom, governs, hasVote, isPrepared } → ({ inForceFrom, governs, isPrepared })",
  "{ inForceFrom, governs, hasVote, isPrepared } → ({ inForceFrom, governs, hasVote })",
];

export const equivalent = {};

export const allowed = Object.fromEntries(
  notJudged.map((id) => [`reconfigurationRules: ${id}`, "The function is not judged."]),
);
