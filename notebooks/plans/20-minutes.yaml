title: Three games, with the room as the cluster
steps:
  - title: Everybody joins
    minutes: 3
    notes: >-
      Each phone will play one acceptor, and explains what that means as soon as it has joined. Ask participants
      to keep the page open and not to show their screen to anyone.
  - minutes: 3
    cluster: free
    notes: >-
      Read the introduction aloud, start the game, and wait until no message is waiting. A rival proposer joins in
      by itself. Then end the game, let everybody guess the outcome, and reveal the result: a row with votes
      in two colours has voted for both values. If nobody did, ask what would have happened had the vote been split.
  - minutes: 8
    cluster: rules
    notes: >-
      Read the three rules aloud. Everybody gets six requests, one of which arrives late and must be refused. After
      the result, replay the game: the rival wanted the pumps, so why did it propose the drains? Then play again,
      and ask everybody to break one rule, by voting for every request or by hiding their vote. Bots follow the
      rules, so let them answer only for the last few players.
  - minutes: 4
    cluster: liar
    notes: >-
      One proposer is secretly told to ignore reported votes. Afterwards, replay the game and stop at the decisive
      moment. Paxos tolerates crashes and lost messages, but a single lying proposer can break it.
  - title: Recap
    minutes: 2
    lesson: 01-bmc-meeting
    section: recap
    notes: >-
      Ask which of the three games each point explains.
