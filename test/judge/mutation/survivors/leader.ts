const truthy = "An object is never falsy.";

export const equivalent = {
  "valuesToPropose: highest.get(from + nth)?.value ?? noOp → ((highest.get(from + nth)?.value) || (noOp))":
    truthy,
  "ballotOf: proposal?.ballot ?? null → ((proposal?.ballot) || (null))": truthy,
};

export const allowed = {};
