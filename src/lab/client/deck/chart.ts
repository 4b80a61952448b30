/** Adapts a chart to a slide. The course lays its charts out for a phone, which is narrow and may scroll. */
import type { Data, Layout } from "plotly.js";

interface Chart {
  readonly data?: readonly Data[];
  readonly layout?: Partial<Layout>;
}

/** @param hasTitle false if a headline takes its place. */
export function chartForSlide(
  { data = [], layout: given = {}, ...rest }: Chart,
  height: number,
  hasTitle = true,
): Chart {
  const layout = hasTitle ? given : { ...given, title: { text: "" }, margin: { ...given.margin, t: 26 } };
  const { title, xaxis } = layout;
  const unwrapped: Partial<Layout> = {
    ...layout,
    ...(title?.text && {
      title: {
        ...title,
        text: oneLine(title.text),
        ...(title.yref === "container" && { pad: { l: 4, t: 12 } }),
      },
    }),
    ...(xaxis?.title?.text && {
      xaxis: { ...xaxis, title: { ...xaxis.title, text: oneLine(xaxis.title.text) } },
    }),
    ...(title?.yref === "container" && {
      margin: { ...layout.margin, t: Math.min(62, layout.margin?.t ?? 62) },
    }),
  };
  const panels = Object.keys(layout).filter((key) => /^yaxis\d*$/.test(key));
  const isStacked = panels.length > 1 && !("xaxis2" in layout) && (layout.height ?? 0) > 1.3 * height;
  return {
    ...rest,
    ...(isStacked ? sideBySide(data, unwrapped, panels.length) : { data, layout: unwrapped }),
  };
}

/** A note in smaller type keeps its own line. */
const oneLine = (text: string): string => text.replaceAll(/<br>(?!<span)/g, " ");

const gap = 0.08;

/** Gives each of the stacked panels a copy of their shared axis, and moves its heading along. */
function sideBySide(data: readonly Data[], layout: Partial<Layout>, count: number): Chart {
  const suffixes = Array.from({ length: count }, (_, index) => (index === 0 ? "" : `${index + 1}`));
  const yAxisOf = (suffix: string) => layout[`yaxis${suffix}` as "yaxis"]!;
  const pitch = (1 + gap) / count;
  const axes = suffixes.flatMap((suffix, index) => [
    [
      `xaxis${suffix}`,
      {
        ...layout.xaxis,
        anchor: `y${suffix}`,
        domain: [index * pitch, (index + 1) * pitch - gap],
        matches: index === 0 ? undefined : "x",
        ...(index !== Math.floor((count - 1) / 2) && { title: undefined }),
      },
    ],
    [`yaxis${suffix}`, { ...yAxisOf(suffix), anchor: `x${suffix}`, domain: [0, 1] }],
  ]);
  /** What belongs to one panel's y axis follows it. */
  const inPanel = <Mark extends { xref?: string; yref?: string }>(mark: Mark): Mark => {
    const suffix = /^y(\d*)/.exec(mark.yref ?? "")?.[1];
    return suffix === undefined
      ? mark
      : { ...mark, xref: mark.xref === "paper" ? `x${suffix} domain` : `x${suffix}` };
  };
  const annotations = layout.annotations?.map((note) => {
    const index = suffixes.findIndex(
      (suffix) => note.yref === "paper" && yAxisOf(suffix).domain?.[1] === note.y,
    );
    return index === -1 ? inPanel(note) : { ...note, x: index * pitch, y: 1, xshift: -24 };
  });
  return {
    data: data.map((trace) => ({
      ...trace,
      xaxis: (("yaxis" in trace && trace.yaxis) || "y").replace("y", "x"),
    })),
    layout: { ...layout, ...Object.fromEntries(axes), annotations, shapes: layout.shapes?.map(inPanel) },
  };
}
