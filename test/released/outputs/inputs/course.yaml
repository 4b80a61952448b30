title: Consensus
points: { acceptor: 20 }
weights: { acceptor: { crashes and restarts: 5 } }
adjust:
  - { student: Bela Sen, exercise: acceptor, points: +2, because: explained it well }
