const duplicate = "A duplicate prepare may be refused.";
const noNack = "A nack is optional.";

export const equivalent = {};

export const allowed = {
  "onPrepare: compareBallots(ballot, promised) < 0 → compareBallots(ballot, promised) <= 0": duplicate,
  "onPrepare: 0 → 1": duplicate,
  'onPrepare: [{ kind: "send", to: from, message: { kind: "nack", ballot, promised } }] → []': noNack,
  'onAccept: [{ kind: "send", to: from, message: { kind: "nack", ballot, promised } }] → []': noNack,
};
