const promised = "An acceptor refuses only when it has promised a ballot.";
const duplicate = "A duplicate prepare may be ignored.";
const noNack = "A nack is optional.";

export const equivalent = {
  "refuse: state.promised ?? ballot → ((state.promised) || (ballot))": promised,
  "refuse: state.promised ?? ballot → state.promised": promised,
};

export const allowed = {
  "onPrepare: [promise] → []": duplicate,
  'refuse: [{ kind: "send", to, message: { kind: "nack", ballot, promised } }] → []': noNack,
};
