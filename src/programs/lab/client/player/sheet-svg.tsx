import type { legendOf } from "../../../../course/figures/sheet/index.ts";

interface SheetSvgProps {
  readonly width: number;
  readonly height: number;
  /** A drawing from `course/figures`, in which all text is escaped. */
  readonly svg: string;
}

export const SheetSvg = ({ width, height, svg }: SheetSvgProps) => (
  <svg
    class="paxoslab-st"
    {...{ width, height }}
    viewBox={`0 0 ${width} ${height}`}
    aria-hidden="true"
    dangerouslySetInnerHTML={{ __html: svg }}
  />
);

/** The legend of a vote sheet. */
export const Marks = ({ legend }: { readonly legend: ReturnType<typeof legendOf> }) => (
  <ul class="marks" aria-hidden="true">
    {legend.map(({ sample, words }) => (
      <li key={words}>
        <SheetSvg width={36} height={20} svg={`<g transform="translate(-2 10)">${sample}</g>`} />
        {words}
      </li>
    ))}
  </ul>
);
