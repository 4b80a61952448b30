/**
 * The colours of Okabe and Ito, "Color Universal Design" (2008), which readers with any kind of colour vision
 * can tell apart. Figures never rely on colour alone.
 */
export const okabeIto = {
  orange: "#E69F00",
  skyBlue: "#56B4E9",
  bluishGreen: "#009E73",
  yellow: "#F0E442",
  blue: "#0072B2",
  vermillion: "#D55E00",
  reddishPurple: "#CC79A7",
} as const;

/** The colours of a drawing, for a light or a dark page. */
export interface Theme {
  readonly paper: string;
  readonly ink: string;
  /** Secondary text, and ticks. */
  readonly muted: string;
  /** Lanes and grid lines. */
  readonly faint: string;
  /** First phase: a proposer asks for promises. */
  readonly phase1: string;
  /** Second phase: a value is accepted. */
  readonly phase2: string;
  readonly refusal: string;
  readonly decision: string;
  readonly other: string;
  readonly fault: string;
  /** The highlight behind anything that has changed. */
  readonly news: string;
  /** Two colours without a meaning of their own. */
  readonly olive: string;
  readonly violet: string;
}

export const lightTheme: Theme = {
  paper: "#ffffff",
  ink: "#1b1f24",
  muted: "#5b6470",
  faint: "#c3cad3",
  phase1: okabeIto.blue,
  phase2: okabeIto.vermillion,
  // Okabe and Ito's reddish purple, darker, so that thin lines are visible on white.
  refusal: "#B5558A",
  decision: "#007F5C",
  other: "#5b6470",
  fault: "#B3261E",
  news: okabeIto.orange,
  olive: "#6F6A00",
  violet: "#6B3FB5",
};

export const darkTheme: Theme = {
  paper: "#15191e",
  ink: "#e8ebef",
  muted: "#a3adb8",
  faint: "#47505b",
  phase1: okabeIto.skyBlue,
  phase2: okabeIto.orange,
  refusal: okabeIto.reddishPurple,
  decision: "#2BC492",
  other: "#a3adb8",
  fault: "#FF8A80",
  news: okabeIto.yellow,
  olive: "#C2CC5A",
  violet: "#B79CFF",
};

/** Text on a transparent chart; readable on light and dark pages. */
export const neutralInk = "#7d7d7d";
/** Grid lines on a transparent chart. */
export const neutralGrid = "rgba(128, 128, 128, 0.28)";

const dashes = ["solid", "dash", "dot", "dashdot", "longdash", "longdashdot", "2px,6px"] as const;

const colours = [
  okabeIto.blue,
  okabeIto.vermillion,
  okabeIto.bluishGreen,
  okabeIto.reddishPurple,
  okabeIto.orange,
  okabeIto.skyBlue,
  neutralInk,
] as const;

const symbols = ["circle", "square", "diamond", "triangle-up", "x", "triangle-down", "star"] as const;
const patterns = ["", "/", "x", "-", ".", "+", "|"] as const;

/** The style of a series. Series differ in dash, symbol and pattern too, so they are distinguishable without colour. */
export interface SeriesStyle {
  readonly color: string;
  readonly dash: (typeof dashes)[number];
  readonly symbol: (typeof symbols)[number];
  readonly pattern: (typeof patterns)[number];
}

export function seriesStyle(index: number): SeriesStyle {
  const colourIndex = index % colours.length;
  // From the eighth series on, colours repeat with different dashes.
  const shifted = (index + Math.floor(index / colours.length)) % colours.length;
  return {
    color: colours[colourIndex]!,
    dash: dashes[shifted]!,
    symbol: symbols[shifted]!,
    pattern: patterns[shifted]!,
  };
}

/** Adds an alpha channel to a colour such as `#0072B2`. */
export function translucent(colour: string, opacity: number): string {
  const [red, green, blue] = [1, 3, 5].map((at) => Number.parseInt(colour.slice(at, at + 2), 16));
  return `rgba(${red}, ${green}, ${blue}, ${opacity})`;
}

/** The style of a line without markers. */
export function lineStyle(index: number): { readonly color: string; readonly dash: "solid" } {
  const { color, dash } = seriesStyle(index);
  // The plotly.js typings omit some valid dash styles.
  return { color, dash: dash as "solid" };
}

/**
 * Maps series names to style indices, so that a series can keep its colour across the charts of a lesson.
 *
 * @param known - The series of an earlier chart, in order.
 * @param drawn - The series of this chart. New ones get the next unused styles.
 */
export function styleIndices(known: readonly string[], drawn: readonly string[]): (name: string) => number {
  const order = [...new Set([...known, ...drawn])];
  return (name) => order.indexOf(name);
}

/** A bar marker with a white pattern over its colour, so that bars do not differ by colour alone. */
export function hatched(color: string, shape: string | readonly string[], { opacity = 0.7, size = 6 } = {}) {
  // The plotly.js typings do not allow a separate pattern for each bar.
  const pattern = {
    fillmode: "overlay" as const,
    shape: shape as "/",
    fgcolor: `rgba(255,255,255,${opacity})`,
    size,
  };
  return { color, pattern };
}
