const given = "The stub provides `recoveryRules` for lesson 08, and the task asks nothing of it.";

export const equivalent = {
  "pick: votes.find((vote) => mayBeChosen(vote, reports, quorums)) → votes.findLast((vote) => mayBeChosen(vote, reports, quorums))":
    "At most one value satisfies O4.",
};

export const allowed = {
  "recoveryRules: { return { pick }; } → {}": given,
  "recoveryRules: { pick } → ({})": given,
  "recoveryRules: { pick } → ({ })": given,
};
