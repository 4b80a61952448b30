import { chart, lightTheme, okabeIto, type PlotlyFigure } from "../../figures/index.ts";
import { amber, labelledBars, withFootnote } from "../compare/index.ts";
import type { Challenge, Measure } from "./challenges.ts";
import { maxUnanswered, runs, type Score } from "./measure.ts";

/** What is known about a design's safety. */
export type Safety = "unknown" | "no violation" | "unsafe";

const units: Readonly<Record<Measure, string>> = {
  median: "ms",
  p95: "ms",
  "p95 in delays": "message delays",
  elections: "a minute",
  messages: "a second",
};

export const isMet = ({ value, max }: Score): boolean => value !== null && value <= max;

/** Every bar is scaled so that its goal lies here. */
const goalAt = 0.4;

/** One bar for each goal. It is amber if it misses the goal, and turns green only when the checker agrees. */
export function challengeChart(
  { title, note }: Challenge,
  name: string,
  scores: readonly Score[],
  safety: Safety,
): PlotlyFigure {
  const colours = { unknown: okabeIto.blue, "no violation": lightTheme.decision, unsafe: lightTheme.fault };
  const goalOf = ({ max, measure }: Score): string => `at most ${max} ${units[measure]}`;
  const textOf = ({ value, trouble }: Score): string =>
    trouble ?? `${value!.toLocaleString("en")}${safety === "unsafe" ? ", but unsafe" : ""}`;
  const { data, layout } = labelledBars(
    scores.map((score) => ({
      heading: `<b>${score.name}</b>: ${goalOf(score)}`,
      bars: [
        {
          label: name,
          length: (goalAt * (score.value ?? Infinity)) / score.max,
          text: textOf(score),
          // After such a bar, the text would cross the mark of the goal.
          ...(isMet(score) && score.value! > 0.65 * score.max && { isTextInside: true }),
          colour: safety === "unsafe" || isMet(score) ? colours[safety] : amber,
        },
      ],
    })),
  );
  const shapes = data.map(
    (_, panel) =>
      ({
        type: "line",
        x0: goalAt,
        x1: goalAt,
        yref: `y${panel === 0 ? "" : panel + 1}` as "y",
        y0: -0.5,
        y1: 0.5,
        line: { color: lightTheme.news, width: 3 },
      }) as const,
  );
  const footnote = `${note} ${runs} runs each, or until ${maxUnanswered} have had no answer. The orange mark is the goal.`;
  return chart({
    title,
    alt: [
      ...scores.map((score) => `${name}, ${score.name}: ${textOf(score)} (${goalOf(score)}).`),
      footnote,
    ].join("\n"),
    data,
    xTitle: "",
    yTitle: "",
    layout: { ...withFootnote(layout, footnote, 8), shapes },
  });
}
