title: Three hours, with an acceptor of your own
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
    minutes: 17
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
  - title: Groups with a common member
    minutes: 10
    lesson: 01-bmc-meeting
    section: groups-with-a-common-member
    question: ask-sample-pairs
    notes: >-
      This step leaves out the third vote, which the lesson has in between. Ask who would bet on 80. A test at
      random finds nothing, and a partition does.
  - title: The three roles
    minutes: 9
    lesson: 02-single-decree
    section: the-three-roles
    question: ask-three-wards
    notes: Let people step through the run, and say why Bandra does not wait for the third promise.
  - title: Break
    minutes: 10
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
    minutes: 42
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
    minutes: 12
    lesson: 02b-why-it-is-right
    section: the-proof-in-four-steps
    question: invariant-question
    optional: true
    notes: Read one step aloud, and let somebody say which line of the code it is about.
