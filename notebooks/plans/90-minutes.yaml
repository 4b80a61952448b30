title: Ninety minutes, from a failed vote to Paxos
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
    minutes: 5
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
  - title: The five rules
    minutes: 7
    lesson: 02-single-decree
    section: the-five-rules
    question: ask-missed-prepare
    notes: >-
      Ask which attack of the opening game each rule stops. Many expect an acceptor to need the prepare before it may vote.
  - minutes: 15
    exercise: ballots
    optional: true
    notes: >-
      Three short functions, in pairs around a laptop. Go to those whom this page lists as stuck. Then show the commonest
      mistake, which is usually to compare rounds only, and ask how it lets two values be chosen.
  - title: When is a value final?
    minutes: 10
    lesson: 02-single-decree
    section: when-is-a-value-final
    question: ask-scattered-votes
    notes: >-
      Most people expect the value that a majority holds to win. After the run, ask what would change if both votes
      had been cast at one ballot.
  - title: Recap
    minutes: 3
    lesson: 02-single-decree
    section: recap
    notes: >-
      Before you show each point, ask for it: when is a value final, and why can no later ballot undo it?
