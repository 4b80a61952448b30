const shortcut = "Without this shortcut, the code computes an equal state and the same effects.";

/** By protocol and reason, the mutants that change no step under the default rules. The labels are model-made. */
export const harmless: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  "single-decree": {
    [shortcut]: [
      "proposer.onNack: highest === state.highest → false",
      "learner.onAccepted: acceptors === before?.acceptors → false",
      "node.withLearner: learner === before.learner → false",
    ],
    "At most one element matches: there is one entry per ballot and value.": [
      "learner.onAccepted: state.votes.find( (votes) => sameBallot(votes.ballot, ballot) && sameData(votes.value, value), ) → state.votes.findLast((votes) => sameBallot(votes.ballot, ballot) && sameData(votes.value, value))",
    ],
  },
  "multi-paxos": {
    "Only a follower has `isPatient`, and only a leader has `held`.": [
      'rules.isLoyal: role.kind === "following" && role.isPatient → role.isPatient',
      'election.onElectionTimer: role.kind === "following" && role.isPatient → role.isPatient',
      'leader.onBatchTimer: role.kind !== "leading" || role.held !== "until the timer rings" → role.held !== "until the timer rings"',
    ],
    "`drive` is called only for a leader, and only its last statement can step down.": [
      'leader.announceChosen: role.kind !== "leading" || replica.next === before.replica.next → replica.next === before.replica.next',
      'leader.commit: role.kind !== "leading" → false',
      'leader.isFirstChosen: role.kind === "leading" → true',
      'leader.propose: state.role.kind !== "leading" → false',
      'leader.onApplied: role.kind !== "leading" || replica.tenures === before.replica.tenures → replica.tenures === before.replica.tenures',
      'leader.completeReconfiguration: role.kind !== "leading" || replica.tenures === before.replica.tenures → replica.tenures === before.replica.tenures',
    ],
    [shortcut]: [
      "learner.apply: slot === state.replica.next → false",
      "node.step: early.length === 0 → false",
    ],
  },
  "fast-paxos": {
    "Every caller has already made this check.": [
      "rules.mayVote: rnd <= round && vrnd < round → vrnd < round",
      "coordinator.proposeIfFree: proposal !== null → false",
      "node.countVote: state.learned !== null → false",
    ],
    "`mayVote` refuses round 0, because `vrnd` is never negative.": [
      "acceptor.onProposal: anyIn === rnd && anyIn > noRound → anyIn === rnd",
      "acceptor.onProposal: anyIn > noRound → anyIn >= noRound",
    ],
    "After a collision no value satisfies O4, so `pick` leaves the choice free.": [
      'acceptor.onPeerVote: picked.kind === "value" → false',
    ],
    "At most one element matches: any two quorums intersect, and an acceptor votes once per round.": [
      "rules.choose: votes.find(({ nodes }) => isFast ? quorums.isFastQuorum(nodes) : quorums.isClassicQuorum(nodes), ) → votes.findLast(({ nodes }) => isFast ? quorums.isFastQuorum(nodes) : quorums.isClassicQuorum(nodes))",
    ],
    [shortcut]: [
      "coordinator.onNack: rnd <= state.coordinator.highest → rnd < state.coordinator.highest",
      "node.onVoteMessage: learner === state.learner → false",
    ],
  },
  raft: {
    "The terms differ in this branch.": [
      "rules.isUpToDate: candidate.term > voter.term → candidate.term >= voter.term",
    ],
    "At most one element matches: a leader keeps one progress per server.": [
      "leader.onAppendReply: role.followers.findIndex(({ node }) => node === from) → role.followers.findLastIndex(({ node }) => node === from)",
      "leader.advanceCommitIndex: role.followers.find((progress) => progress.node === node) → role.followers.findLast((progress) => progress.node === node)",
      "leader.sendTimeoutNow: followers.find(({ node }) => node === successor.node) → followers.findLast(({ node }) => node === successor.node)",
    ],
    "`applyUpTo` applies nothing for an index that is already applied.": [
      "leader.advanceCommitIndex: commitIndex > commitIndexOf(state) && rules.mayCommit(log, currentTerm, commitIndex) → rules.mayCommit(log, currentTerm, commitIndex)",
      "leader.advanceCommitIndex: commitIndex > commitIndexOf(state) → commitIndex >= commitIndexOf(state)",
      "replication.applyUpTo: last <= state.replica.lastApplied → false",
      "replication.applyUpTo: last <= state.replica.lastApplied → last < state.replica.lastApplied",
    ],
    "`probedFrom` raises the index to `matchIndex + 1`.": ["leader.detectLoss: matchIndex + 1 → matchIndex"],
    [shortcut]: [
      "follower.onAppendEntries: isNew → true",
      "leader.onAppendReply: progress === before → false",
      "leader.detectLoss: oldest === first → false",
      "replication.replicate: effects.length === 0 → false",
      "replication.replicateTo: effects.length === 0 → false",
    ],
  },
  pbft: {
    "`onPrePrepare` has already returned if the digests are equal.": [
      "rules.mayAccept: prePrepare === null || prePrepare.digest === digest → prePrepare === null",
    ],
    "`counted` has already returned if this replica has voted.": [
      "rules.counted: replica > vote.replica → replica >= vote.replica",
    ],
    "`onStateTransfer` has already rejected a snapshot that is not above the current one.": [
      "verify.isSoundState: snapshot.sequence > 0 && provesStable(snapshot.sequence, proof, verifier) → provesStable(snapshot.sequence, proof, verifier)",
      "verify.isSoundState: snapshot.sequence > 0 → snapshot.sequence >= 0",
    ],
    "`isJustified` rejects fewer view changes than a quorum.": [
      "view-change.onNewView: message.viewChanges.length === 0 || !rules.isJustified(message, settings) → !rules.isJustified(message, settings)",
    ],
    "`noteCheckpoint` has no effects.": [
      "execution.takeCheckpoint: [...multicast(settings, checkpoint), ...noted.effects] → [...multicast(settings, checkpoint)]",
    ],
  },
  hotstuff: {
    "`b0` is null whenever `b1` is.": ["rules.commits: b1 !== null && b0 !== null → b0 !== null"],
    "The loop runs only for a QC above the lock, which `safeNode` accepts whatever the loop finds.": [
      "blocks.extendsFrom: position.view > ancestor.view → false",
      "blocks.extendsFrom: block === null → true",
      "blocks.extendsFrom: false → true",
    ],
    [shortcut]: [
      "certificates.isGenuineRequest: content === undefined → true",
      "node.react: input.persisted === null → false",
      "node.deliverToSelf: result.effects.length === 0 → false",
    ],
  },
};
