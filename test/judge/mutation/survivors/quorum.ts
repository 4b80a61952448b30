export const equivalent = {};

export const allowed = {
  "findDisjoint: phase2.find((quorum) => !quorum.some((node) => first.includes(node))) → phase2.findLast((quorum) => !quorum.some((node) => first.includes(node)))":
    "Any disjoint pair will do.",
};
