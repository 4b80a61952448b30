/** The export of `paxoslab/verify` that checks each lesson's listing. */
export const harnesses: Readonly<Record<string, string>> = {
  "02-single-decree": "paxosHarness",
  "03-failures": "durablePaxosHarness",
  "05-multi-paxos": "multiPaxosHarness",
  "08-fast-paxos": "fastPaxosHarness",
  "09-byzantine": "pbftHarness",
};
