import type { Listing } from "../listing.ts";

const record = "this.sessions.set(client, { sequence, answer });";

export const listing: Listing = {
  lesson: "05b-multi-paxos-in-code",
  protocol: ["listing"],
  check: ["listing-check"],
  unsafe: {
    "only a client's latest command counts as a duplicate": ["sequence < session.sequence", "false"],
    "sequence numbers are compared as strings": [
      "sequence < session.sequence",
      "`${sequence}` < `${session.sequence}`",
    ],
    "a session counts commands": [
      "{ sequence, answer }",
      "{ sequence: (session?.sequence ?? -1) + 1, answer }",
    ],
    "client 0 gets no session": [record, `if (client) ${record}`],
    "a refused payment is not recorded": [record, `if (answer === "paid") ${record}`],
    "a new ballot ends the sessions": [" P: this.save();", " P: this.save();\n    this.sessions.clear();"],
    "the promise is not durable": ['"promised", ', ""],
    "the votes are not durable": [', "votes"]', "]"],
    "the balance is durable, but the sessions are not": ['"votes"]', '"votes", "balance"]'],
    "a restarted node resumes its role and its ballot": ['"votes"]', '"votes", "role", "ballot"]'],
    "a vote is saved after the reply": [
      " Q: this.save();\n",
      "",
      '"accepted", vote);',
      '"accepted", vote);\n    this.save();',
    ],
    "a vote is saved only in a new slot": [
      "this.votes[vote.slot] = vote;\n Q: this.save();",
      "const isNew = !this.votes[vote.slot];\n    this.votes[vote.slot] = vote;\n    if (isNew) this.save();",
    ],
    "a promise leaves out the slots already applied": [
      "  onStart() {",
      "  onPrepare({ ballot, first }, from) { super.onPrepare({ ballot, first: Math.max(first, this.commitIndex) }, from); }\n  onStart() {",
    ],
    "a heartbeat announces the open slots too": [
      "commitIndex: this.commitIndex",
      "commitIndex: this.nextSlot",
    ],
    "a leader repeats its old votes at its own ballot": [
      "[slot, { value }] of this.proposals",
      "{ slot, value } of Object.values(this.votes)",
    ],
  },
  harmless: {
    "Only the opening balance, a duration or a word changes.": [
      'Ledger: "refused" → ""',
      "Ledger: 200 → (199)",
      "Ledger: 200 → 201",
      "Ledger: 400 → (399)",
      "Ledger: 400 → 401",
      "Ledger: 50 → (49)",
      "Ledger: 50 → 51 #2",
      "Ledger: 500 → (499)",
      "Ledger: 500 → 501",
    ],
    "The node saves more often than it needs to.": ["Ledger: !isAbove(ballot, this.promised) → false"],
    "The line before has already returned for an equal number.": [
      "Ledger: sequence < session.sequence → sequence <= session.sequence",
    ],
    "A deposed leader still steps down when it fetches or votes.": [
      "Ledger: this.raisePromise(heartbeat.ballot); → ;",
    ],
  },
  surviving: {
    "needless elections": [
      'Ledger: this.broadcast("heartbeat", { ballot: this.ballot, commitIndex: this.commitIndex }); → ;',
      "Ledger: this.restartTimer(); → ; #3",
      "Ledger: this.restartTimer(); → ; #5",
      'Ledger: this.role !== "leader" → true',
      'Ledger: this.role === "leader" → false',
      'Ledger: this.role === "leader" → false #2',
      'Ledger: this.role === "leader" → this.role !== "leader"',
      'Ledger: this.role === "leader" → this.role !== "leader" #2',
      'Ledger: this.role === "leader" → true',
      'Ledger: this.role === "leader" → true #2',
    ],
    "how the balance is kept": [
      "Ledger: amount <= this.balance → amount < this.balance",
      "Ledger: amount <= this.balance → amount > this.balance",
      "Ledger: amount <= this.balance → false",
      "Ledger: amount <= this.balance → true",
      'Ledger: answer === "paid" → answer !== "paid"',
      'Ledger: answer === "paid" → false',
      'Ledger: answer === "paid" → true',
      "Ledger: this.balance -= amount → this.balance += amount",
    ],
  },
};
