title: One day, from votes to a replicated log
releases: true
steps:
  - title: Everybody joins
    minutes: 3
    notes: >-
      The projector shows how to join. From here on, PageDown turns the slides, runs the polls and moves to the next
      step.
  - title: The meeting
    minutes: 2
    lesson: 01-bmc-meeting
    notes: >-
      Tell the story: one fund, two plans, and 227 people who can only telephone.
  - title: A majority vote
    minutes: 3
    lesson: 01-bmc-meeting
    section: a-majority-vote
    notes: >-
      Have everybody move the slider, and count by a show of hands whose evening ends in a split vote.
      Ask what a real meeting would do next.
  - title: Voting again
    minutes: 3
    lesson: 01-bmc-meeting
    section: voting-again
    notes: >-
      Ask how long the second proposer should have waited. No answer is long enough, because a split vote and a lost
      result sound alike.
  - title: What does “agree” mean?
    minutes: 6
    lesson: 01-bmc-meeting
    section: what-does-agree-mean
    question: ask-agree
    notes: >-
      Ask for an example of consensus from the participants' own work. The question separates safety (something bad
      never happens) from liveness (something good eventually does).
  - title: Building a better vote
    minutes: 24
    lesson: 01-bmc-meeting
    section: building-a-better-vote
    notes: >-
      Everybody plays the five rounds, alone or in pairs. Round 4 is the hardest, so when most of the room has
      reached it, press 4 to show its attack. ↓ passes over a round.
  - title: Why your rules work
    minutes: 6
    lesson: 01-bmc-meeting
    section: why-your-rules-work
    notes: >-
      Ask somebody to say, for each rule, which attack it stopped.
  - minutes: 9
    cluster: rules
    notes: >-
      The room now runs the rules that it has invented, with each phone as an acceptor. One request arrives late and
      must be refused. Replay the game, and ask why the rival, who wanted the pumps, proposed the drains.
  - title: Quorum intersection
    minutes: 10
    lesson: 01-bmc-meeting
    section: quorum-intersection
    question: ask-split-smaller
    optional: true
    notes: >-
      Ask why a majority of those who answer would not do. Both sides of a partition would have one.
  - title: The five rules
    minutes: 7
    lesson: 02-single-decree
    section: the-five-rules
    question: ask-missed-prepare
    notes: >-
      Ask which attack of the opening game each rule stops. Many expect an acceptor to need the prepare before it may vote.
  - title: The acceptor, by hand
    minutes: 4
    lesson: 02-single-decree
    section: the-acceptor-by-hand
    notes: >-
      Everybody plays an acceptor that has already voted and is asked to vote again. Many expect a vote to be
      permanent, so stress that an acceptor compares ballots and never looks at values.
  - title: Break
    minutes: 15
    notes: Announce when you will resume. The clock on the projector shows the time.
  - title: "Exercise: the acceptor"
    minutes: 38
    exercise: acceptor
    notes: >-
      “Bring everyone here” opens the exercise. After 15 minutes, check “Common mistakes” and show one
      participant's solution on the projector. Anyone who finishes early can go on to the exercises that this plan
      leaves out. Open the solution at the end.
  - title: When is a value final?
    minutes: 10
    lesson: 02-single-decree
    section: when-is-a-value-final
    question: ask-scattered-votes
    notes: >-
      Most people expect the value that a majority holds to win. After the run, ask what would change if both votes
      had been cast at one ballot.
  - title: Chosen before anybody knows
    minutes: 11
    lesson: 02-single-decree
    section: chosen-before-anybody-knows
    question: rain-story-guess
    notes: >-
      Ask at which moment the drains are chosen, and which nodes know it at that point.
  - title: The value-selection rule
    minutes: 12
    lesson: 02-single-decree
    section: exercise-the-value-selection-rule
    notes: >-
      The cloudburst is replayed with each participant's own rule. Ask whose rule gets two values chosen, and why.
  - title: The proof in four steps
    minutes: 15
    lesson: 02-single-decree
    section: the-proof-in-four-steps
    question:
      ask: Without line H, an acceptor may vote below its promise. Which step of the proof is the first to fail?
      choices: [Step 1, Step 2, Step 3, Step 4]
    optional: true
    notes: >-
      Read each step aloud, and ask which attack of the opening game it rules out.
  - title: Strike out a line
    minutes: 4
    lesson: 02-single-decree
    section: strike-out-a-line
    optional: true
    notes: >-
      Shift+H strikes out the line of the poll, and step 2 fails. Then let the room call out another letter.
  - title: Lunch
    minutes: 60
  - title: A node that comes back
    minutes: 8
    lesson: 03-failures
    section: a-node-that-comes-back
    question: ask-votes-enough
    notes: >-
      Many people think that only votes matter. Have them find the step in which Kurla contradicts itself.
  - title: What others rely on
    minutes: 11
    lesson: 03-failures
    section: what-others-rely-on
    notes: >-
      Ask what a server at work tells others before it has written it down.
  - title: Reply first, or write first?
    minutes: 5
    lesson: 03-failures
    section: reply-first-or-write-first
    notes: >-
      Have everybody make the choice for Kurla, and then compare the outcome with a neighbour's.
  - title: Random testing and exhaustive search
    minutes: 16
    lesson: 03b-model-checker
    section: random-testing-and-exhaustive-search
    question: ask-hasty-between
    notes: >-
      Ask how many passing tests it takes before participants trust a system at work, and then run the model
      checker.
  - title: "Exercise: the durable acceptor"
    minutes: 23
    exercise: durable-acceptor
    notes: >-
      This exercise builds on this morning's acceptor. Anyone who did not finish that one can start from its
      solution.
  - title: A duel
    minutes: 6
    lesson: 04-duels
    section: a-duel
    question: ask-jump
    optional: true
    notes: >-
      Every node follows the rules, and yet no value is chosen. Ask what participants would change.
  - title: Monday and Tuesday
    minutes: 8
    lesson: 04-duels
    section: monday-and-tuesday
    optional: true
    notes: >-
      Have everybody play both days, and then ask what Bandra could have noticed that was different. There is
      nothing.
  - title: Break
    minutes: 15
  - title: One Paxos for each slot
    minutes: 5
    lesson: 05-multi-paxos
    section: one-paxos-for-each-slot
    notes: >-
      Point out that a row of the figure is a replica, and a slot is a run of Paxos.
  - title: One phase 1 for all slots
    minutes: 13
    lesson: 05-multi-paxos
    section: one-phase-1-for-all-slots
    question: ask-prepare-ahead
    notes: >-
      Before you open the section, ask which half of Paxos could be done before a payment arrives.
  - title: Taking over
    minutes: 20
    lesson: 05-multi-paxos
    section: taking-over
    question: ask-skip-slot
    notes: >-
      Before you answer in the game, ask for each slot of its sheet what the new leader must propose.
  - title: "Exercise: the leader"
    minutes: 45
    exercise: leader
    notes: >-
      This is the longest exercise of the day. After 20 minutes, show a common mistake on the projector, and open
      the solution at the end.
  - title: Recap
    minutes: 3
    lesson: 05-multi-paxos
    section: recap
    notes: >-
      Ask what a new leader has to do before its first payment, and which rule of this morning that is.
