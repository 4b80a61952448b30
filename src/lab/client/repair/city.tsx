/** The screen of every beat and question of the opening game: the checker, the flood, the fund and the sheet. */
import type { ComponentChildren } from "preact";
import { useRef } from "preact/hooks";
import { plans, type Moment } from "../../../course/repair/play/index.ts";
import type { Sheet } from "../../../figures/sheet/index.ts";
import { useRoom } from "../board/floor.tsx";
import { SheetView, type Target } from "../board/sheet-view.tsx";
import { Coloured } from "../player/panels.tsx";
import { bag, checker, flood, planIcons } from "./art.ts";
import { Screen } from "./screen.tsx";

/** In crores of rupees. */
const [fund, costs] = [500, [500, 300]];

const rupees = (amount: number): string => `${amount < 0 ? "−" : ""}₹${Math.abs(amount)}`;

export const Art = ({ svg, class: kind }: { readonly svg: string; readonly class: string }) => (
  <span class={`art ${kind}`} dangerouslySetInnerHTML={{ __html: svg }} />
);

export interface CityProps extends Pick<Moment, "headline"> {
  readonly class?: string;
  readonly isDone?: boolean;
  /** What stands below the headline. */
  readonly speech: ComponentChildren;
  /** Whether the position is final, so that the fund is frozen if nothing is signed. */
  readonly isFinal: boolean;
  /** The names of the player's rules. */
  readonly sandbags: readonly string[];
  readonly sheet: Sheet;
  readonly targets?: readonly Target[];
  readonly caption?: string;
  /** The buttons below the sheet, and what else follows. */
  readonly children?: ComponentChildren;
}

export function City(props: CityProps) {
  const { headline, speech, isFinal, sandbags, sheet, targets = [], caption = "" } = props;
  const floor = useRef<HTMLDivElement>(null);
  const room = useRoom(floor);
  const signed = plans.filter((plan) =>
    sheet.columns.some(({ verdict }) => verdict.kind === "chosen" && verdict.values.includes(plan)),
  );
  const isFrozen = isFinal && signed.length === 0;
  const water = signed.length === 1 ? "low" : signed.length === 2 || isFrozen ? "high" : "";
  const stake = (
    <>
      {headline[0]} {headline[1] && <em>{headline[1]}</em>}
    </>
  );
  return (
    <Screen stake={stake} class={`city ${water} ${props.class ?? ""}`} isDone={props.isDone ?? false}>
      <div class="speech">{speech}</div>
      <div class="scenery">
        <Art class="flood" svg={flood} />
        {sandbags.length > 0 && (
          <ol class="sandbags" aria-label="Your rules">
            {sandbags.map((name) => (
              <li key={name}>{name}</li>
            ))}
          </ol>
        )}
      </div>
      <Money {...{ signed, isFrozen }} />
      <div class="floor" ref={floor}>
        <div class="side-by-side">{room && <SheetView {...{ sheet, targets, room }} values={plans} />}</div>
      </div>
      <p class="caption" role="status">
        <Coloured text={caption} values={plans} />
      </p>
      {props.children}
    </Screen>
  );
}

function Money({ signed, isFrozen }: { readonly signed: readonly string[]; readonly isFrozen: boolean }) {
  const left = plans.reduce((rest, plan, index) => rest - (signed.includes(plan) ? costs[index]! : 0), fund);
  return (
    <div class="money">
      <p class={left < 0 ? "fund overdrawn" : "fund"}>
        <Art class="bag" svg={bag} />
        <span>
          <span class="soft">Flood fund{isFrozen && ", frozen"}</span> <b>{rupees(left)} crore</b>
        </span>
      </p>
      {plans.map((plan, index) => (
        <p key={plan} class={`price value-${index} ${signed.includes(plan) ? "paid" : ""}`}>
          <Art class="emblem" svg={planIcons[index]!} />
          <span class="spoken">The {plan} cost </span>
          {rupees(costs[index]!)}
        </p>
      ))}
    </div>
  );
}

export const Voice = ({ says, mood }: Pick<Moment, "says" | "mood">) => (
  <div class="voice">
    <Art class="checker" svg={checker(mood)} />
    <p class="bubble" role="status">
      <span key={says}>{says}</span>
    </p>
  </div>
);
