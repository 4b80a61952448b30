import type { PlotlyFigure } from "../figure.ts";
import { wrapText } from "../space-time/svg.ts";
import { chart } from "./chart.ts";

/**
 * Draws the membership of each group as a row, followed by a row for their intersection.
 *
 * @param groups - The members of each group, by the group's name.
 */
export function commonMembers(
  members: readonly string[],
  groups: Readonly<Record<string, readonly string[]>>,
  options: { readonly title?: string } = {},
): PlotlyFigure {
  const rows = Object.entries(groups);
  const common = members.filter((member) => rows.every(([, group]) => group.includes(member)));
  const description = rows.map(([name, group]) => `${name}: ${group.join(", ")}`).join("; ");
  return chart({
    title: options.title ?? "Members common to all groups",
    alt: `${description}. In all of them: ${common.join(", ") || "nobody"}.`,
    data: [
      {
        type: "heatmap",
        x: [...members],
        y: [...rows.map(([name]) => wrapLabel(name)), "in all of them"],
        z: [
          ...rows.map(([, group]) => members.map((member) => (group.includes(member) ? 1 : 0))),
          members.map((member) => (common.includes(member) ? 2 : 0)),
        ],
        text: [
          ...rows.map(([, group]) => members.map((member) => (group.includes(member) ? "✓" : "–"))),
          members.map((member) => (common.includes(member) ? "✓" : "")),
        ] as unknown as string[],
        texttemplate: "%{text}",
        textfont: { color: "#FFFFFF", size: 16 },
        // Dark squares with white signs suit a light page, and do not glare on a dark one.
        colorscale: [
          [0, "#7A8088"],
          [0.5, "#0B5C8C"],
          [1, "#007F5C"],
        ],
        zmin: 0,
        zmax: 2,
        xgap: 4,
        ygap: 4,
        showscale: false,
        hoverinfo: "skip",
      },
    ],
    xTitle: "",
    yTitle: "",
    layout: {
      height: 130 + 48 * (rows.length + 1),
      xaxis: { side: "top", fixedrange: true, title: { text: "" } },
      yaxis: { autorange: "reversed", fixedrange: true, title: { text: "" } },
      margin: { l: 64, r: 12, t: 76, b: 12 },
    },
  });
}

const wrapLabel = (name: string): string => wrapText(name, 13, 120).join("<br>");
