// Single-decree Paxos with one wrong line: `npx paxoslab verify paxos.ts`.
import { isAbove } from "paxoslab/core";
import { acceptorRole, type AcceptorRole } from "paxoslab/protocols/single-decree";
import { singleDecreeModel } from "paxoslab/verify";

const acceptor: AcceptorRole<string> = {
  ...acceptorRole(),
  onAccept(state, _from, { ballot, value }, learners) {
    if (state.promised !== null && isAbove(state.promised, ballot)) return { state, effects: [] };
    const next = { promised: ballot, accepted: { ballot, value } };
    const writeToDisk = { kind: "persist", value: next } as const;
    const message = { kind: "accepted", ballot, value } as const;
    const sendVotes = learners.map((to) => ({ kind: "send", to, message }) as const);
    return { state: next, effects: [...sendVotes, writeToDisk] };
  },
};

export default singleDecreeModel(
  { nodes: 3, proposers: 2, ballots: 2, crashes: 1, clerk: true },
  { acceptor },
);
