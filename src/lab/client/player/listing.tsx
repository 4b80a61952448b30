/** The views of an attack on a lesson's listing: the handler of the current step, and the vote sheet. */
import type { ComponentChildren } from "preact";
import type { Listing, Method, Playback } from "../../../figures/index.ts";
import { Coloured } from "./panels.tsx";
import type { Position } from "./position.ts";
import { SheetOrStage } from "./run-stage.tsx";

export function ListingView({ listing, ...position }: Position & { readonly listing: Listing }) {
  const { step } = position;
  const { steps } = listing;
  return (
    <div class="beside">
      <SheetOrStage {...position} />
      {/* All steps share one cell of a grid, so that the controls below stay in place. */}
      <div class="handlers">
        {steps.map((handled, index) => (
          <Handler key={index} {...handled} listing={listing} isHidden={index !== step - 1}>
            {index === steps.length - 1 && <Cause listing={listing} />}
          </Handler>
        ))}
      </div>
    </div>
  );
}

const methodWithStruckLine = ({ methods, struck }: Listing): Method | undefined =>
  methods.find(({ lines }) => struck !== undefined && lines.some(({ letter }) => letter === struck));

/** Recalls the method with the struck line as it ran at the turn, unless the last step runs it anyway. */
function Cause({ listing }: { readonly listing: Listing }) {
  const { steps, turn } = listing;
  const method = methodWithStruckLine(listing);
  if (method === undefined || turn === undefined) return null;
  const [atTurn, atEnd] = [turn - 1, -1].map((index) => new Map(steps.at(index)!.ran).get(method.name));
  if (atTurn === undefined || atEnd !== undefined) return null;
  return (
    <div class="cause">
      <p class="soft">
        Line {listing.struck} would have changed step {turn}:
      </p>
      <Code {...method} reached={atTurn} listing={listing} />
    </div>
  );
}

/** Stays beside the sentence of each step, because the code may be out of view on a small screen. */
export function StruckLine(listing: Listing) {
  const method = methodWithStruckLine(listing);
  const line = method?.lines.find(({ letter }) => letter === listing.struck);
  return method && line ? (
    <code class="line struck">
      <b>{line.letter}</b>
      <span>
        <del>{line.text}</del> <span class="soft">in&nbsp;{method.name}</span>
      </span>
    </code>
  ) : null;
}

/** The harm that an attack has done, and the step of the proof that fails. */
export function AttackEnd({ listing, title, values }: Playback) {
  if (listing?.struck === undefined && listing?.proofStep === undefined) return null;
  return (
    <>
      <p class="ending harmful">
        ✗ <Coloured text={title} values={values} />
      </p>
      {listing.proofStep !== undefined && (
        <p class="cause">
          <Coloured text={listing.proofStep} values={values} />
        </p>
      )}
    </>
  );
}

type HandlerProps = Listing["steps"][number] & {
  readonly listing: Listing;
  readonly isHidden?: boolean;
  readonly children?: ComponentChildren;
};

/** The methods that one step has run. */
export const Handler = ({ ran, remark, listing, isHidden = false, children }: HandlerProps) => (
  <div class="handler" aria-hidden={isHidden}>
    {remark && <p class="soft">{remark}</p>}
    {ran.map(([name, reached]) => (
      <Code key={name} {...listing.methods.find((one) => one.name === name)!} {...{ reached, listing }} />
    ))}
    {children}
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
