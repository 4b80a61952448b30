/** What players read before a game: who they are, what the terms mean, and the rules. */
import { introduction, scripts, type GameKind } from "../../../course/evening/index.ts";

function Definitions({ of }: { readonly of: readonly (readonly [term: string, meaning: string])[] }) {
  return (
    <>
      {of.map(([term, meaning]) => (
        <p key={term}>
          <strong>{term}.</strong> {meaning}
        </p>
      ))}
    </>
  );
}

export function Introduction() {
  return (
    <div class="introduction">
      <p>{introduction.goal}</p>
      <Definitions of={introduction.terms} />
    </div>
  );
}

/** The rule card, which stays on a player's screen during the game. */
export function Rules({ kind }: { readonly kind: GameKind }) {
  const { task, rules, terms } = scripts[kind];
  return (
    <div class="rules">
      <Definitions of={rules} />
      <p>{task}</p>
      <div class="soft">
        <Definitions of={terms} />
      </div>
    </div>
  );
}

/** Everything that a player needs for a game, even if it is their first. */
export function Briefing({ kind }: { readonly kind: GameKind }) {
  const { task, rules, terms } = scripts[kind];
  return (
    <div class="briefing">
      <div>
        <Introduction />
        <Definitions of={terms} />
      </div>
      <div class="rules">
        <Definitions of={rules} />
        <p>{task}</p>
      </div>
    </div>
  );
}
