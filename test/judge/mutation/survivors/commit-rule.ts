export const equivalent = {
  "mayCommitUpTo: agreed > commitIndex → agreed >= commitIndex":
    "If the two are equal, both branches return the same index.",
  "isUpToDate: candidate.lastLogTerm > voter.lastLogTerm → candidate.lastLogTerm >= voter.lastLogTerm":
    "Equal terms take the other branch.",
};

export const allowed = {};
