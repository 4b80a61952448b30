export default {
  name: "dice",
  question: "What does a die show?",
  parameters: { sides: [4, 6] },
  measures: { face: { title: "face", unit: "pips" } },
  seeds: 4,
  plot: { kind: "lines", title: "Dice", x: "sides", y: ["face"] },
  run: ({ sides }, seed) => ({ face: 1 + (seed % sides) }),
};
