export const equivalent = {};

export const allowed = {
  "findGap: classic.find((quorum) => common(asked, quorum).length === 0) → classic.findLast((quorum) => common(asked, quorum).length === 0)":
    "Any gap will do.",
  "findGap: fast.find((other) => common(common(asked, first), other).length === 0) → fast.findLast((other) => common(common(asked, first), other).length === 0)":
    "Any gap will do.",
};
