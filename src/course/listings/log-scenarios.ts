/** Runs of Multi-Paxos that the searches are too small to reach, and that random runs seldom hit. */
import { nodes, type NodeId } from "../../protocols/core/index.ts";
import { command, LogRehearsal, timeout, type LogHabits } from "./log-runs.ts";

const [bandra, kurla, andheri, dadar, colaba] = [0, 1, 2, 3, 4];

export interface Scenario {
  readonly name: string;
  readonly runs: (habits: LogHabits) => readonly LogRehearsal[];
}

/** In the first run Bandra's old promise would hide a chosen value, and in the second its old vote would complete a quorum. */
export const lateReplies: Scenario = {
  name: "a leader that returns, and gets replies to its earlier ballot",
  runs: ({ Class, pay }) =>
    [
      { voters: [kurla, bandra], heard: [andheri] },
      { voters: [], heard: [andheri, kurla] },
    ].map(({ voters, heard }) => {
      const run = new LogRehearsal(Class, 3);
      run.takeOver(andheri, [andheri, bandra]);
      run.commit(andheri, pay(60), [bandra]);
      const replies = run.sent.filter(({ from, to }) => from === bandra && to === andheri);
      const repeat = (): void => replies.forEach(({ message }) => run.supply(bandra, andheri, message));
      run.takeOver(kurla, [kurla, andheri]);
      run.commit(kurla, pay(90), voters);
      run.takeOver(andheri, heard);
      repeat();
      run.commit(andheri, pay(150), [andheri]);
      repeat();
      return run;
    }),
};

/** Andheri's promise to Bandra's first ballot would hide the value that has been chosen since. */
export const secondCampaign: Scenario = {
  name: "a candidate that gets too few promises in each of two ballots",
  runs({ Class, pay }) {
    const run = new LogRehearsal(Class, 3);
    run.takeOver(bandra, [andheri]);
    run.takeOver(kurla, [kurla, andheri]);
    run.commit(kurla, pay(60), [kurla, andheri]);
    run.takeOver(bandra, [bandra]);
    run.commit(bandra, pay(90), [bandra, andheri]);
    return [run];
  },
};

export const chosenAfterGap: Scenario = {
  name: "a takeover that finds no vote in slot 0, and a chosen value in slot 1",
  runs({ Class, pay }) {
    const run = new LogRehearsal(Class, 3);
    run.takeOver(andheri, [andheri, kurla]);
    for (const amount of [60, 150]) run.request(andheri, command(pay(amount)));
    run.deliver(({ to, message }) => message.kind === "accept" && message["slot"] === 1 && to !== bandra);
    run.takeOver(bandra, [bandra, kurla]);
    for (const amount of [90, 30]) run.commit(bandra, pay(amount), [bandra, kurla]);
    return [run];
  },
};

/** Kurla has missed Andheri's *prepare*, so only its vote tells it to refuse Bandra's late *accept*. */
export const lateAccept: Scenario = {
  name: "a late accept at an acceptor that has voted in a higher ballot, whose prepare it missed",
  runs({ Class, pay }) {
    const run = new LogRehearsal(Class, 3);
    run.takeOver(bandra, [bandra, kurla]);
    run.request(bandra, command(pay(60)));
    const accepts = run.inFlight.filter(({ to, message }) => to === kurla && message.kind === "accept");
    run.takeOver(andheri, [andheri, bandra]);
    run.lose();
    run.commit(andheri, pay(90), [andheri, kurla]);
    for (const { from, to, message } of accepts) run.supply(from, to, message);
    run.takeOver(bandra, [bandra, kurla]);
    return [run];
  },
};

export const voteAheadOfHeartbeat: Scenario = {
  name: "a heartbeat at a follower that holds the only vote in the next slot",
  runs({ Class, pay }) {
    const run = new LogRehearsal(Class, 3);
    run.takeOver(bandra, [bandra, kurla]);
    for (const amount of [60, 150]) run.request(bandra, command(pay(amount)));
    run.deliver(({ to, message }) => to === kurla || (to === bandra && message["slot"] === 0));
    return [run];
  },
};

/** Some bugs need unusual data: more than ten slots, and rounds that sort differently as strings. */
export const longLog: Scenario = {
  name: "a log of twelve slots, and rounds from 9 upwards",
  runs: ({ Class, pay }) =>
    [
      [andheri, bandra],
      [bandra, andheri],
      [kurla, andheri],
    ].map((heard) => {
      const run = new LogRehearsal(Class, 3);
      run.skipTo(andheri, 9);
      run.elect(andheri, [andheri, kurla]);
      for (const amount of [1, 2]) run.commit(andheri, pay(amount), [andheri]);
      run.takeOver(kurla, [kurla, bandra, andheri]);
      for (let slot = 0; slot < 12; slot++) run.commit(kurla, pay(10 + slot), [kurla, bandra]);
      run.takeOver(andheri, heard);
      run.commit(andheri, pay(3), heard);
      return run;
    }),
};

/** Bandra, as the leader, fetches from a node that has since learned what a third leader has chosen. */
export const lateEntries: Scenario = {
  name: "a leader that fetches entries because of a late heartbeat",
  runs({ Class, pay }) {
    const run = new LogRehearsal(Class, 3);
    run.takeOver(andheri, [andheri, kurla]);
    run.commit(andheri, pay(60), [andheri, kurla]);
    const heartbeats = run.inFlight.filter(
      ({ to, message }) => to === bandra && message.kind === "heartbeat",
    );
    run.takeOver(bandra, [bandra, kurla]);
    for (const amount of [90, 150]) run.request(bandra, command(pay(amount)));
    run.deliver(({ to, message }) => message["slot"] === 2 && message.kind === "accept" && to !== andheri);
    const votes = run.inFlight.filter(({ message }) => message.kind === "accepted");
    run.takeOver(kurla, [kurla, andheri]);
    run.deliver(({ from, to, message }) => from !== bandra && to !== bandra && message["slot"] !== 2);
    for (const { from, to, message } of heartbeats) run.supply(from, to, message);
    run.deliver(({ message }) => ["fetch", "entries"].includes(message.kind));
    for (const { from, to, message } of votes) run.supply(from, to, message);
    return [run];
  },
};

/** Only with five nodes can a quorum still vote at Bandra's ballot when both Bandra and its rival have promised a higher one. */
export const lateCommands: Scenario = {
  name: "commands at a leader that has promised a higher ballot",
  runs({ Class, pay }) {
    const run = new LogRehearsal(Class, 5);
    const deliver = (kind: string, receivers: readonly NodeId[], slot?: number): void =>
      run.deliver(
        ({ to, message }) => message.kind === kind && message["slot"] === slot && receivers.includes(to),
      );
    run.elect(bandra, nodes(5));
    run.elect(dadar, [dadar, bandra]);
    for (const amount of [60, 150]) run.request(bandra, command(pay(amount)));
    deliver("accept", [kurla, andheri, colaba], 1);
    deliver("prepare", [andheri]);
    deliver("promise", [dadar]);
    deliver("accept", [andheri, dadar, bandra], 0);
    deliver("accepted", [dadar], 0);
    deliver("heartbeat", [bandra]);
    deliver("accepted", [bandra], 1);
    return [run];
  },
};

export const replacedVote: Scenario = {
  name: "a crash after a takeover has replaced a vote",
  runs({ Class, pay }) {
    const run = new LogRehearsal(Class, 3);
    run.takeOver(andheri, [andheri, bandra]);
    run.commit(andheri, pay(60), [bandra]);
    run.takeOver(kurla, [kurla, andheri, bandra]);
    run.commit(kurla, pay(90), [kurla, bandra]);
    run.restart(bandra);
    run.takeOver(andheri, [andheri, bandra]);
    return [run];
  },
};

export const repeatedProposal: Scenario = {
  name: "a new leader whose timer fires while it still holds a vote that has lost",
  runs({ Class, pay }) {
    const run = new LogRehearsal(Class, 3);
    run.takeOver(bandra, [bandra, andheri]);
    run.commit(bandra, pay(60), [bandra]);
    run.takeOver(kurla, [kurla, andheri, bandra]);
    run.commit(kurla, pay(90), [kurla, andheri]);
    run.takeOver(bandra, [bandra, andheri]);
    run.request(bandra, timeout);
    return [run];
  },
};

export const sameRound: Scenario = {
  name: "two leaders in one round",
  runs({ Class, pay }) {
    const run = new LogRehearsal(Class, 3);
    run.elect(bandra, [bandra, andheri]);
    run.commit(bandra, pay(60), [bandra]);
    run.elect(kurla, [kurla, andheri]);
    run.commit(kurla, pay(90), [kurla, andheri]);
    run.deliver(({ message }) => message.kind === "heartbeat");
    return [run];
  },
};

export const sameLeader: Scenario = {
  name: "a heartbeat at a follower whose vote is from the same leader's earlier ballot",
  runs({ Class, pay }) {
    const run = new LogRehearsal(Class, 3);
    run.elect(bandra, [bandra, kurla]);
    run.commit(bandra, pay(60), [andheri]);
    run.elect(bandra, [bandra, kurla]);
    run.commit(bandra, pay(90), [bandra, kurla]);
    run.deliver(({ message }) => message.kind === "heartbeat");
    return [run];
  },
};

export const retryElsewhere: Scenario = {
  name: "a retry at the next leader",
  runs({ Class, pay }) {
    const run = new LogRehearsal(Class, 3);
    for (const leader of [bandra, kurla]) {
      run.takeOver(leader, [bandra, kurla, andheri]);
      run.request(leader, command(pay(60)));
      run.deliver(() => true);
    }
    return [run];
  },
};
