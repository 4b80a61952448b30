/** Runs of Multi-Paxos that the searches are too small to reach, and that random runs seldom hit. */
import { LogCluster, type LogHabits } from "./log-runs.ts";

const [bandra, kurla, andheri] = [0, 1, 2];

export interface Scenario {
  readonly name: string;
  /** What a pass has shown. */
  readonly outcome: string;
  readonly runs: (habits: LogHabits) => readonly LogCluster[];
}

/** In the first run Bandra's old promise would hide a chosen value, and in the second its old vote would complete a quorum. */
export const lateReplies: Scenario = {
  name: "a leader that returns, and gets replies to its earlier ballot",
  outcome: "it does not count them",
  runs: ({ Class, pay }) =>
    [
      { voters: [kurla, bandra], heard: [andheri] },
      { voters: [], heard: [andheri, kurla] },
    ].map(({ voters, heard }) => {
      const run = new LogCluster(Class, 3);
      run.elect(andheri, [andheri, bandra]);
      run.commit(andheri, pay(60), [bandra]);
      const replies = run.sent.filter(({ from, to }) => from === bandra && to === andheri);
      const repeat = (): void => replies.forEach(({ message }) => run.supply(bandra, andheri, message));
      run.elect(kurla, [kurla, andheri]);
      run.commit(kurla, pay(90), voters);
      run.elect(andheri, heard);
      repeat();
      run.commit(andheri, pay(150), [andheri]);
      repeat();
      return run;
    }),
};

/** Some bugs need unusual data: more than ten slots, and rounds that sort differently as strings. */
export const longLog: Scenario = {
  name: "a log of twelve slots, and rounds from 9 upwards",
  outcome: "a new leader adopts every chosen command",
  runs: ({ Class, pay }) =>
    [
      [andheri, bandra],
      [bandra, andheri],
      [kurla, andheri],
    ].map((heard) => {
      const run = new LogCluster(Class, 3);
      run.skipTo(andheri, 9);
      run.elect(andheri, [andheri, kurla]);
      for (const amount of [1, 2]) run.commit(andheri, pay(amount), [andheri]);
      run.elect(kurla, [kurla, bandra, andheri]);
      for (let slot = 0; slot < 12; slot++) run.commit(kurla, pay(10 + slot), [kurla, bandra]);
      run.skipTo(andheri, 12);
      run.elect(andheri, heard);
      run.commit(andheri, pay(3), heard);
      return run;
    }),
};
