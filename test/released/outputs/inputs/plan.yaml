title: A short workshop
steps:
  - { title: The acceptor, minutes: 30, exercise: acceptor }
