import type { Clause } from "../../../src/course/induction/clause.ts";

type View = Parameters<Clause>[0];
type Test = (ballot: number, value: string) => boolean;

const each = (s: View, test: Test) => s.ballots.every((b) => s.values.every((v) => test(b, v)));
/** Tests each other value at each ballot below a proposal. */
const belowProposals = (s: View, test: Test) =>
  each(s, (c, w) => !s.proposed(c, w) || each(s, (b, v) => b >= c || v === w || test(b, v)));
const majority = (s: View, test: (acceptor: string) => boolean) => s.quorums.some((q) => q.every(test));

export const bookkeeping = {
  oneValuePerBallot: (s) => s.ballots.every((b) => !s.values.every((v) => s.proposed(b, v))),
  votesAreProposed: (s) => each(s, (b, v) => s.proposed(b, v) || !s.acceptors.some((a) => s.voted(a, b, v))),
} satisfies Record<string, Clause>;

export const agreement: Clause = (s) =>
  s.values.filter((v) => s.ballots.some((b) => majority(s, (a) => s.voted(a, b, v)))).length <= 1;

export const p2b: Clause = (s) => belowProposals(s, (b, v) => !majority(s, (a) => s.voted(a, b, v)));

export const neverChoosable: Clause = (s) =>
  belowProposals(s, (b, v) => !majority(s, (a) => s.voted(a, b, v) || s.promised(a) <= b));

export const noOtherVote: Clause = (s) =>
  belowProposals(s, (b, v) => !s.acceptors.some((a) => s.voted(a, b, v)));

export const p2c: Clause = (s) =>
  each(
    s,
    (c, v) =>
      !s.proposed(c, v) ||
      s.quorums.some((q) => {
        const highest = s.ballots.findLast(
          (b) => b < c && q.some((a) => s.values.some((w) => s.voted(a, b, w))),
        );
        return highest === undefined || q.some((a) => s.voted(a, highest, v));
      }),
  );

/** P2c for a quorum that has promised the ballot. */
export const p2cWithPromises: Clause = (s) =>
  s.ballots.every((c) =>
    p2c({
      ...s,
      proposed: (b, v) => b === c && s.proposed(b, v),
      quorums: s.quorums.filter((q) => q.every((a) => s.promised(a) >= c)),
    }),
  );
