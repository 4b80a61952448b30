export const equivalent = {};

export const allowed = {
  "findGap: phase2.find((quorum) => !quorum.some((node) => asked.includes(node))) → phase2.findLast((quorum) => !quorum.some((node) => asked.includes(node)))":
    "Any disjoint pair will do.",
};
