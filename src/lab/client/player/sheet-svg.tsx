import type { legendOf } from "../../../figures/sheet/index.ts";
import { Svg, type SvgProps } from "../stage/stage.tsx";

export const SheetSvg = (props: SvgProps) => <Svg {...props} class="paxoslab-st" />;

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
