/** The mutated files in each folder of src/protocols: the handlers and rules on which safety depends most. */
export const mutatedFiles: Readonly<Record<string, readonly string[]>> = {
  "single-decree": ["acceptor", "proposer", "learner", "node"],
  "multi-paxos": [
    "rules",
    "acceptor",
    "election",
    "heartbeat",
    "leader",
    "learner",
    "members",
    "reads",
    "lease",
    "node",
  ],
  "fast-paxos": ["rules", "acceptor", "coordinator", "node"],
  raft: [
    "rules",
    "election",
    "follower",
    "leader",
    "replication",
    "log",
    "members",
    "reconfigure",
    "reads",
    "clients",
    "node",
  ],
  pbft: ["rules", "verify", "agreement", "view-change", "execution", "node"],
  hotstuff: ["rules", "certificates", "blocks", "leader", "update", "node"],
};

/** Declarations in those files that read the configuration or describe it, and take no part in a step. */
export const skippedDeclarations = [
  "settingsOf",
  "validateLeaseOptions",
  "needsOf",
  "quorumsKnownTo",
  "turns",
];
