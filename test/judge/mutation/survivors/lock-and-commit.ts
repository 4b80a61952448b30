const between = "If b0 is two views before b2, the view of b1 can only be the one between them.";

export const equivalent = {
  "commits: b1?.view === b2.view - 1 && b0?.view === b2.view - 2 → b0?.view === b2.view - 2": between,
  "commits: b1?.view === b2.view - 1 → true": between,
};

export const allowed = {};
