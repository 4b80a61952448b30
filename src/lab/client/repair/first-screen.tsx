/** The words and pictures around the game's first attack: the flood, one fund and two prices. */
import { bag, flood, planIcons } from "./art.ts";

const fund = 500;
const plans = [
  { name: "drains", cost: 500 },
  { name: "pumps", cost: 300 },
];

const rupees = (amount: number): string => `${amount < 0 ? "−" : ""}₹${Math.abs(amount)} crore`;

export const Art = ({ svg, class: kind }: { readonly svg: string; readonly class: string }) => (
  <span class={`art ${kind}`} dangerouslySetInnerHTML={{ __html: svg }} />
);

export function firstScreen(
  signed: readonly (string | null)[],
  { briefing, goal, outcome }: Readonly<Record<"briefing" | "goal" | "outcome", string>>,
) {
  const left = plans.reduce((rest, { name, cost }) => rest - (signed.includes(name) ? cost : 0), fund);
  const isWon = left < 0;
  return {
    class: "first",
    stake: isWon ? (
      <>
        Both plans signed. <em>You broke the vote.</em>
      </>
    ) : (
      <>
        One flood. Two plans. <em>Money for one.</em>
      </>
    ),
    briefing: (
      <>
        <p>{isWon ? `${outcome} Mumbai is ${rupees(-left)} short.` : briefing}</p>
        <p class="challenge">
          {isWon
            ? "Now write rules that nobody can break."
            : signed.length === 0
              ? goal
              : "One is signed. Now get the other."}
        </p>
      </>
    ),
    crown: (
      <>
        <Art class="flood" svg={flood} />
        <div class="money">
          <p class={isWon ? "fund overdrawn" : "fund"}>
            <Art class="bag" svg={bag} />
            <span>
              <span class="soft">Flood fund</span> <b>{rupees(left)}</b>
            </span>
          </p>
          {plans.map(({ name, cost }, index) => (
            <p key={name} class={`price value-${index} ${signed.includes(name) ? "paid" : ""}`}>
              <Art class="emblem" svg={planIcons[index]!} />
              <span class="spoken">The {name} cost </span>
              {rupees(cost)}
            </p>
          ))}
        </div>
      </>
    ),
  };
}
