exercises: [tickets] # folders beside this file
scoring: own-work
points: { tickets: 10 }
