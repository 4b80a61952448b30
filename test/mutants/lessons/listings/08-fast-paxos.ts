import type { Listing } from "../listing.ts";

export const listing: Listing = {
  lesson: "08-fast-paxos",
  protocol: ["pick-rule", "acceptor-handlers"],
  except: [],
  check: ["check-handlers"],
  unsafe: {
    "case 2 is missing": ["votes.length === 1", "false"],
    "the lowest round wins": ["Math.max", "Math.min"],
    "votes of all rounds count": ["report.vrnd === k", "report.vrnd > 0"],
    "a late any reopens its round": ["round < rnd", '(round < rnd && ask.kind !== "any")'],
    "a late 2a is accepted": ["round < rnd", '(round < rnd && ask.kind === "any")'],
    "a vote needs no any": ["anyIn !== rnd", "false"],
    "a 1a lowers the promise": ["round <= rnd", "round === rnd"],
    "a vote does not raise the promise": ["{ rnd: round, vrnd: round", "{ vrnd: round"],
    "the write follows the messages": [
      '{ kind: "persist", value }, ...messages',
      '...messages, { kind: "persist", value }',
    ],
    "the promise is not persisted": ["rnd: acceptor.rnd,", "rnd: acceptor.vrnd,"],
  },
  harmless: {},
  surviving: {},
};
