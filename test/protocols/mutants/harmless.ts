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
    "A learner that has learned returns its state unchanged, so the function has already returned.": [
      "node.withLearner: decision === null || before.learner.learned !== null → decision === null",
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
      'leader.holdPartialBatch: isEmpty && role.held !== "no" → isEmpty',
      "members.withTenures: tenures === replica.tenures → false",
      "reads.answerReads: reads.root === null || (replica === before.replica && role === before.role) → (replica === before.replica && role === before.role)",
      "reads.withoutRead: reads === state.reads → false",
      "node.onRetryTimer: state.wanted.root === null → false",
    ],
    "No caller asks about a slot before the first configuration that the replica keeps.": [
      "rules.governs: index > 0 && tenures[index]!.from > slot → tenures[index]!.from > slot",
      "rules.governs: index > 0 → index >= 0",
    ],
    "Slots are applied in order, so `slot` is always `replica.next`.": [
      "learner.apply: slot === state.replica.next → true",
      "learner.apply: { ...state.replica, next: slot } → ({ ...state.replica })",
    ],
    "`adopts` never returns null.": ["leader.chooseValue: value && { value, role } → { value, role }"],
    "Only a reconfiguration has a `number`.": [
      'members.withTenures: value.kind === "reconfigure" && isNext(value, replica) → isNext(value, replica)',
    ],
    "`upTo` starts at 0, and `readsUpTo` takes the maximum.": [
      "reads.withResponse: read.told.length === 0 → false",
    ],
    "Without `clockDrift` there is no lease to recompute.": [
      "lease.leaseUnder: from === null || clockDrift === null → from === null",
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
      "acceptor.onPhase2a: acceptor.anyIn >= round → false",
      "acceptor.onPhase2a: acceptor.anyIn >= round → acceptor.anyIn > round",
      "node.countVote: votes === state.votes → false",
    ],
    "Only one value receives votes in a classic round.": [
      "rules.pick: !isFast(k) || votes.length === 1 → votes.length === 1",
    ],
    "The quorum requirement lets at most one value satisfy O4.": [
      "rules.pick: votes.find((vote) => satisfiesO4(vote, reports, quorums)) → votes.findLast((vote) => satisfiesO4(vote, reports, quorums))",
    ],
    "With uncoordinated recovery, a round that has a recovery round is fast.": [
      'acceptor.onPeerVote: recovery !== "uncoordinated" || !isFast(rounds, round) → recovery !== "uncoordinated"',
    ],
    "Here `vrnd <= rnd < next`, so the acceptor may always vote.": [
      "acceptor.onPeerVote: !rules.mayVote(reached.acceptor, next) → false",
    ],
    "A classic round 1 opens before any proposal has arrived, so nothing is sent.": [
      "coordinator.openRoundOne: [persist(result.state), ...result.effects] → [persist(result.state)]",
    ],
    "`pick` leaves the choice free if there are no reports.": [
      "coordinator.enterPhase2: reports.length === 0 → false",
    ],
    "Only a coordinator records a proposal.": [
      "node.onRetry: !settings.rounds.coordinators.includes(settings.self) || coordinator.proposal === null → coordinator.proposal === null",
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
      "reconfigure.hasCaughtUp: followers.find(({ node }) => node === server) → followers.findLast(({ node }) => node === server)",
      "reconfigure.followersAmong: followers.find((known) => known.node === node) → followers.findLast((known) => known.node === node)",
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
      "election.onRequestVoteReply: votes === role.votes → false",
      "leader.announceCommitIndex: uninformed.length === 0 → false",
      "log.truncated: entries === log.entries → false",
      "node.step: reaction.state.reads.root !== null → true",
      "node.step: hasReads → true",
    ],
    "At most one element matches: a leader records each read once.": [
      "clients.onReadIndex: role.confirming.find((other) => isSame(other, name)) → role.confirming.findLast((other) => isSame(other, name))",
      "clients.onConfirmReply: role.confirming.findIndex((read) => isSame(read, message)) → role.confirming.findLastIndex((read) => isSame(read, message))",
    ],
    "The function is called only for a leader.": [
      'leader.advanceCommitIndex: role.kind !== "leader" → false',
      'leader.announceCommitIndex: role.kind !== "leader" → false',
      'leader.stepDownIfRemoved: isOver && state.role.kind === "leader" → isOver',
      'leader.sendTimeoutNow: role.kind !== "leader" || role.successor === null → role.successor === null',
      'replication.replicate: role.kind !== "leader" → false',
      'clients.replyIfConfirmed: role.kind !== "leader" || !settings.rules.isStillLeader(read.confirmedBy, membersOf(state)) → !settings.rules.isStillLeader(read.confirmedBy, membersOf(state))',
    ],
    "A candidate or leader has voted for itself, so `mayVoteFor` refuses.": [
      'election.onRequestVote: term === state.currentTerm && (state.role.kind === "follower…tate.role.kind === "pre-candidate") → term === state.currentTerm',
    ],
    "Only a follower has `leader`, and only a send has `to`.": [
      'follower.followLeader: state.role.kind === "follower" && state.role.leader === leader → state.role.leader === leader',
      'leader.withHeartbeats: effect.kind === "send" → true',
    ],
    "The assertion holds for every progress.": [
      "leader.onAppendReply: progress !== before → true",
      "leader.onAppendReply: progress !== before → false",
    ],
    "The binary search finds the same index with either midpoint.": [
      "log.firstOfTerm: Math.floor((before + at) / 2) → Math.ceil((before + at) / 2)",
      "log.lastNotAbove: Math.floor((at + after) / 2) → Math.ceil((at + after) / 2)",
    ],
    "`mayReconfigure` has checked that nothing is pending.": [
      "reconfigure.changeMembers: [...pending, { index, members }] → [{ index, members }]",
    ],
    "`onReadIndex` makes the same check.": [
      'reads.serveReads: state.role.kind === "leader" && knowsCommitIndex(state) → state.role.kind === "leader"',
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
    "The queue is empty except at an active primary.": [
      "agreement.mayOrder: !replica.isActive || !isPrimary(replica, settings) || lengthOf(queue) === 0 → lengthOf(queue) === 0",
      "agreement.mayOrder: !replica.isActive || !isPrimary(replica, settings) → !replica.isActive",
      "agreement.mayOrder: !replica.isActive || !isPrimary(replica, settings) → !isPrimary(replica, settings)",
    ],
    "At most one element matches: `withViewChange` keeps one message per replica.": [
      "view-change.onViewChange: viewChanges.find(({ replica }) => replica === message.replica) → viewChanges.findLast(({ replica }) => replica === message.replica)",
    ],
    "A replica's own view change is never for a view above its current one.": [
      "view-change.joinViewChange: other.view > view && other.replica !== settings.self → other.view > view",
    ],
    "An active replica holds no view changes for its own view, and at most f for later ones.": [
      "view-change.sendNewViewIfPrimary: isActive || !isPrimary(state.replica, settings) → !isPrimary(state.replica, settings)",
      "view-change.isAwaited: !isActive && viewChanges.filter((message) => message.view >= view).length >= group.quorum → viewChanges.filter((message) => message.view >= view).length >= group.quorum",
    ],
    "`enterView` logs a new pre-prepare in every entry that is kept.": [
      "view-change.certificatesIn: { ...item, prePrepare: null, prepares: [], commits: [] } → ({ ...item, prepares: [], commits: [] })",
    ],
    "Only a start input has `persisted`.": [
      'node.step: input.kind === "start" && state.replica === input.persisted → state.replica === input.persisted',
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
      "update.update: genericQC === state.genericQC → false",
      "update.update: hasChanged → true",
      "node.onForward: pool === state.pool → false",
    ],
    "A digest covers the block's view, and correct replicas sign it only with that view.": [
      "blocks.extendsFrom: position.view === ancestor.view && position.block === ancestor.block → position.block === ancestor.block",
      "update.onBlocks: block.view === view && digestOf(block) === name → digestOf(block) === name",
    ],
    "`locks` never returns null.": [
      "update.update: lock !== null && lock.block !== lockedQC.block → lock.block !== lockedQC.block",
    ],
    "`locks` never returns null, and a QC for the locked block is never from a later view.": [
      "update.update: lock !== null && lock.block !== lockedQC.block → lock !== null",
      "update.update: lock !== null && lock.block !== lockedQC.block && replacesLock(lock, lockedQC) → replacesLock(lock, lockedQC)",
    ],
    "Only a send has `to`.": [
      'node.deliverToSelf: effect.kind === "send" && effect.to === self → effect.to === self',
    ],
    "A valid block's view is above its parent's, and no attached parent is below the root.": [
      "update.onBlocks: block.view > tree.root.view && isAttached(tree, block.justify) → isAttached(tree, block.justify)",
      "update.onBlocks: block.view > tree.root.view → block.view >= tree.root.view",
      "node.isWorthStoring: view > tree.root.view && isAttached(tree, justify) → isAttached(tree, justify)",
      "node.isWorthStoring: view > tree.root.view → view >= tree.root.view",
    ],
  },
};
