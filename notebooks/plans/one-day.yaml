title: One day, from votes to a replicated log
releases: true
steps:
  - title: Welcome, and how the page works
    minutes: 12
    lesson: 00-welcome
    section: a-protocol-is-a-pure-function
    question: ask-rumour-step
    notes: >-
      Everybody joins, and plays Kurla at the top of the lesson. Then ask the question, close it, and let people
      run the next cell. That is the pattern of the whole workshop: first everybody answers, then everybody sees.
  - title: Comparing ballots
    minutes: 18
    lesson: 00-welcome
    section: a-first-step-by-hand-comparing-ballots
    question: ask-text-order
    notes: >-
      Everybody writes a few lines of code, most for the first time today. Walk round. The question shows a
      mistake that real systems have made: numbers compared as text.
  - title: What does “agree” mean?
    minutes: 5
    lesson: 01-bmc-meeting
    section: what-does-agree-mean
    question: ask-agree
    notes: >-
      Ask for an example from work before you open the section. The question separates what must never happen
      from what must happen in the end.
  - title: The highest number wins
    minutes: 6
    lesson: 01-bmc-meeting
    section: the-first-vote-the-highest-number-wins
    question: ask-highest-wins
    optional: true
    notes: Many think that this rule is Paxos. Nothing fails in this run. One slow call is enough.
  - title: More than half
    minutes: 11
    lesson: 01-bmc-meeting
    section: the-second-vote-more-than-half
    question: ask-majority-evenings
    notes: At the end of the section, ask who voted in both rounds. Paxos repairs exactly this.
  - title: All or nothing
    minutes: 7
    lesson: 01-bmc-meeting
    section: the-third-vote-all-or-nothing
    question: ask-two-phase-run
    optional: true
    notes: >-
      This is two-phase commit. Ask who runs it at work, and what happens there when the coordinator is gone.
  - title: Groups with a common member
    minutes: 10
    lesson: 01-bmc-meeting
    section: groups-with-a-common-member
    question: ask-sample-pairs
    notes: Ask who would bet on 80. A test at random finds nothing, and a partition does.
  - title: The three roles
    minutes: 9
    lesson: 02-single-decree
    section: the-three-roles
    question: ask-three-wards
    notes: Let people step through the run, and say why Bandra does not wait for the third promise.
  - title: Break
    minutes: 15
    notes: >-
      Say when you go on: the clock on the projector shows it.
  - title: The acceptor, by hand
    minutes: 18
    lesson: 02-single-decree
    section: the-acceptor-by-hand
    question: ask-vote-again
    notes: >-
      Everybody is an acceptor and answers by its two rules. Many think that a vote is for ever. The question
      brings this up: the rules compare ballots, never plans.
  - title: "Exercise: the acceptor"
    minutes: 40
    exercise: acceptor
    notes: >-
      “Bring everyone here” opens the exercise. After 15 minutes, look at “Common mistakes” and show one
      solution on the projector. Who has solved it can go on with the exercises that this plan leaves out.
      Open the solution at the end.
  - title: Accepted, chosen, learned
    minutes: 10
    lesson: 02-single-decree
    section: accepted-chosen-learned
    question: rain-story-guess
    notes: Three words that people mix up. Ask at which moment the drains are chosen, and who knows it then.
  - title: Which value must a proposer propose?
    minutes: 18
    lesson: 02-single-decree
    section: which-value-must-a-proposer-propose
    question: ask-own-value
    notes: End with the cloudburst and everybody’s own rule. Whose rule gets two plans chosen?
  - title: The proof in four steps
    minutes: 10
    lesson: 02b-why-it-is-right
    section: the-proof-in-four-steps
    question: invariant-question
    optional: true
    notes: Read one step aloud, and let somebody say which line of the code it is about.
  - title: Lunch
    minutes: 60
  - title: A proposer crashes between the phases
    minutes: 10
    lesson: 03-failures
    section: a-proposer-crashes-between-the-phases
    question: ask-dead-none
    notes: Many think that a promise is for a value. Let somebody read out what a promise contains.
  - title: Answer first, or write first?
    minutes: 6
    lesson: 03-failures
    section: answer-first-or-write-first
    notes: Everybody decides for Kurla, and then looks at what the neighbour's choice has led to.
  - title: Random nights, or every run?
    minutes: 10
    lesson: 03b-model-checker
    section: random-nights-or-every-run
    question: ask-hasty-between
    notes: Ask how many tests it takes until people trust a system at work. Then run the model checker.
  - title: "Exercise: the durable acceptor"
    minutes: 25
    exercise: durable-acceptor
    notes: It begins with the acceptor of the morning. Who did not finish that one can open its solution.
  - title: A duel, message by message
    minutes: 10
    lesson: 04-duels
    section: a-duel-message-by-message
    question: ask-duel-ballots
    optional: true
    notes: >-
      Nobody is wrong here, and nothing is decided. Ask what people would change before you show the rest.
  - title: Break
    minutes: 15
  - title: One phase 1 for all slots
    minutes: 18
    lesson: 05-multi-paxos
    section: one-phase-1-for-all-slots
    question: ask-compare-messages
    notes: Count the messages of a payment on the board, first with both phases and then with a leader.
  - title: The evening when Bandra lost its connection
    minutes: 14
    lesson: 05-multi-paxos
    section: the-evening-when-bandra-lost-its-connection
    notes: >-
      Before the run, let people say for each slot what the next leader must propose: the command, or a no-op.
  - title: "Exercise: the leader"
    minutes: 45
    exercise: leader
    notes: >-
      The longest exercise. After 20 minutes, show a common mistake on the projector. Open the solution at the
      end.
