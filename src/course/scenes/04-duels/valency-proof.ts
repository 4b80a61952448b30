import { show } from "../../../figures/index.ts";

const valencyColours = { open: "#e8e8e8", zero: "#cfe3f7", one: "#fbe0bd", both: "#f8cfcf" };

const stateBox = (x: number, y: number, text: string, valency: keyof typeof valencyColours): object => ({
  x,
  y,
  text,
  showarrow: false,
  width: 96,
  height: 40,
  bgcolor: valencyColours[valency],
  bordercolor: "#777",
  font: { size: 13, color: "#111" },
});

const stepArrow = (ax: number, ay: number, x: number, y: number, gap: number): object => ({
  ax,
  ay,
  x,
  y,
  text: "",
  axref: "x",
  ayref: "y",
  arrowhead: 2,
  arrowwidth: 1.5,
  arrowcolor: "#888",
  standoff: gap,
  startstandoff: gap,
});

const stepLabel = (x: number, y: number, text: string): object => ({
  x,
  y,
  text,
  showarrow: false,
  font: { size: 13 },
});

const proofTitle = "Step 2: the decision cannot rest with one node";

const proofDescription =
  "From the bivalent state C, step e leads to a 0-valent state, and f then e to a 1-valent state. " +
  "If p pauses, the other nodes decide without it, say on 0. When p then takes f and e, the system reaches " +
  "a state that also follows from the 1-valent one, which is a contradiction.";

const proofFigure = {
  config: { displayModeBar: false },
  data: [{ type: "scatter", x: [], y: [] }],
  layout: {
    title: { text: proofTitle },
    height: 320,
    margin: { l: 10, r: 10, t: 50, b: 10 },
    xaxis: { visible: false, fixedrange: true, range: [-1.45, 1.45] },
    yaxis: { visible: false, fixedrange: true, range: [-0.3, 1.3] },
    annotations: [
      stepArrow(0, 1, -1, 1, 53),
      stepLabel(-0.5, 1.12, "<i>e</i>"),
      stepArrow(0, 1, 1, 1, 53),
      stepLabel(0.5, 1.12, "<i>f</i>, <i>e</i>"),
      stepArrow(0, 0, 1, 0, 53),
      stepLabel(0.5, 0.12, "<i>f</i>, <i>e</i>"),
      stepArrow(0, 1, 0, 0, 25),
      stepLabel(-0.3, 0.5, "the others run<br>without <i>p</i>"),
      stepArrow(1, 1, 1, 0, 25),
      stepLabel(0.7, 0.5, "the others take<br>the same steps"),
      stateBox(0, 1, "<i>C</i><br>bivalent", "open"),
      stateBox(-1, 1, "0-valent", "zero"),
      stateBox(1, 1, "1-valent", "one"),
      stateBox(0, 0, "0 is decided", "zero"),
      stateBox(1, 0, "0 is decided,<br>yet 1-valent", "both"),
    ],
  },
};

/** Draws the states and steps that step 2 of the FLP proof considers. */
export function valencyProof(): void {
  show({
    [Symbol.for("Jupyter.display")]: () => ({
      "application/vnd.plotly.v1+json": proofFigure,
      "text/plain": `${proofTitle}\n${proofDescription}`,
    }),
  });
}
