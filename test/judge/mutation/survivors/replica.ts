const lateCopy = "A late copy of an old request may displace the newer one.";

export const equivalent = {
  "onChosen: { replica, chosen, waiting } → ({ replica, waiting })": "`answer` does not read `chosen`.",
  "onAsked: known.sequence > request.sequence → known.sequence >= request.sequence":
    "Storing a request that is already waiting changes nothing.",
};

export const allowed = {
  "onAsked: known !== null && known.sequence > request.sequence → false": lateCopy,
  "onAsked: known !== null → false": lateCopy,
  "onAsked: known.sequence > request.sequence → false": lateCopy,
};
