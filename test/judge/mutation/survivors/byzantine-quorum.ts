export const equivalent = {
  "findStall: silent.find((group) => quorums.every((quorum) => quorum.some… => group.includes(node)))) ?? null → ((silent.find((group) => quorums.every((quorum) => quorum.so…group.includes(node))))) || (null))":
    "An array is never falsy.",
};

export const allowed = {
  "findStall: silent.find((group) => quorums.every((quorum) => quorum.some((node) => group.includes(node)))) → silent.findLast((group) => quorums.every((quorum) => quorum.some((node) => group.includes(node))))":
    "Any set that blocks every quorum will do.",
  "believed: votes.find(({ digest }) => supporters(votes, digest).length >= enough) → votes.findLast(({ digest }) => supporters(votes, digest).length >= enough)":
    "Any digest with enough supporters will do.",
};
