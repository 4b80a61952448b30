exercises: [tickets] # folders beside this file
points: { tickets: 10 }
