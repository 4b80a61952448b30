const oneEntry = "Each ballot has one entry.";
const truthy = "An array is never falsy.";
const unread = "The rest of the state is private, and the solution never reads this part of it.";

export const equivalent = {
  "onAccepted: state.votes.find((votes) => sameBallot(votes.ballot, ballot)) → state.votes.findLast((votes) => sameBallot(votes.ballot, ballot))":
    oneEntry,
  "onAccepted: before?.acceptors ?? [] → ((before?.acceptors) || ([]))": truthy,
};

export const allowed = {
  "onAccepted: { votes: [], learned: { ballot, value } } → ({ learned: { ballot, value } })": unread,
  'onAccepted: [] → ["mutant"] #2': unread,
  "onAccepted: { ballot, value, acceptors } → ({ ballot, acceptors })": unread,
  "onChosen: { votes: [], learned: { ballot, value } } → ({ learned: { ballot, value } })": unread,
  'onChosen: [] → ["mutant"]': unread,
};
