import type { Notebook } from "../../../src/kernel/ipynb/index.ts";

const chartType = "application/vnd.plotly.v1+json";

interface Drawn {
  readonly name?: string;
  readonly line?: { readonly color?: string };
  readonly marker?: { readonly color?: unknown };
}

/** The names that have different colours in two charts of an executed lesson, with these colours. */
export function changedColours({ cells }: Notebook): Readonly<Record<string, readonly string[]>> {
  const colours = new Map<string, Set<string>>();
  for (const { name, line, marker } of cells.flatMap(drawnIn)) {
    const colour = line?.color ?? marker?.color;
    if (name === undefined || typeof colour !== "string") continue;
    const known = colours.get(withoutShare(name)) ?? new Set();
    colours.set(withoutShare(name), known.add(colour));
  }
  return Object.fromEntries(
    [...colours].filter(([, { size }]) => size > 1).map(([name, all]) => [name, [...all]]),
  );
}

function drawnIn(cell: Notebook["cells"][number]): readonly Drawn[] {
  if (cell.cell_type !== "code") return [];
  return cell.outputs.flatMap((output) => {
    const chart =
      "data" in output ? (output.data[chartType] as { data?: readonly Drawn[] } | undefined) : undefined;
    return chart?.data ?? [];
  });
}

/** `at once: 63 % never` is `at once`. */
const withoutShare = (name: string): string => name.replace(/: [<>]? ?\d+ % never$/, "");
