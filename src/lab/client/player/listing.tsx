/** The views of an attack on a lesson's listing: the handler of the current step, and the vote sheet. */
import { useMemo } from "preact/hooks";
import { sheetAt, type Listing, type Method } from "../../../figures/index.ts";
import { FittedSheet } from "./fitted-sheet.tsx";
import type { Position } from "./position.ts";
import { RunStage } from "./run-stage.tsx";

export function ListingView({ listing, ...position }: Position & { readonly listing: Listing }) {
  const { step, playback } = position;
  const { sheets, steps } = listing;
  const last = useMemo(() => sheets && sheetAt(sheets, sheets.frames.length - 1), [sheets]);
  return (
    <div class="beside">
      {sheets && last ? (
        <FittedSheet sheet={sheetAt(sheets, step)} last={last} values={playback.values} />
      ) : (
        <RunStage {...position} hasOnlyCards={false} />
      )}
      {/* All steps share one cell of a grid, so that the controls below stay in place. */}
      <div class="handlers">
        {steps.map((handled, index) => (
          <Handler key={index} {...handled} listing={listing} isHidden={index !== step - 1} />
        ))}
      </div>
    </div>
  );
}

type HandlerProps = Listing["steps"][number] & { readonly listing: Listing; readonly isHidden?: boolean };

/** The methods that one step has run. */
export const Handler = ({ ran, remark, listing, isHidden = false }: HandlerProps) => (
  <div class="handler" aria-hidden={isHidden}>
    {remark && <p class="soft">{remark}</p>}
    {ran.map(([name, reached]) => (
      <Code key={name} {...listing.methods.find((one) => one.name === name)!} {...{ reached, listing }} />
    ))}
  </div>
);

interface CodeProps extends Method {
  readonly reached: readonly number[];
  readonly listing: Listing;
}

const Code = ({ head, lines, reached, listing: { struck } }: CodeProps) => (
  <div class="method">
    <code class="line">
      <b />
      <span>{head}</span>
    </code>
    {lines.map(({ text, depth, letter }, index) => {
      const isStruck = letter !== undefined && letter === struck;
      const Text = isStruck ? "del" : reached.includes(index) ? "mark" : "span";
      return (
        <code key={index} class="line inner" style={{ "--depth": `${depth}` }}>
          <b>{letter}</b>
          <Text>{text}</Text>
        </code>
      );
    })}
    <code class="line">
      <b />
      <span>{"}"}</span>
    </code>
  </div>
);
