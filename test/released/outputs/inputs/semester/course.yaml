title: Consensus
homework:
  hw1: { exercises: [acceptor], deadline: 2026-10-11 23:59 }
late: { perDay: 10%, most: 3, free: 4 }
