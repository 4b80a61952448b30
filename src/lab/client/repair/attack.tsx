/** The first half of a round, in which the learner or the checker defeats the rules so far. */
import { useEffect, useMemo, useState } from "preact/hooks";
import { boardSheet, deliver, firstTaps, runOf, tapsIn } from "../../../tools/board/index.ts";
import {
  openingLevel,
  positionAfter,
  resumedAttack,
  rounds,
  type Table,
} from "../../../course/repair/index.ts";
import type { BoardAdvice, BoardProps, Moves } from "../board/props.ts";
import { useGame } from "../board/use-game.ts";
import { isScripted, recordedAnswer, search } from "./checker.ts";
import { Thinking } from "./choose.tsx";
import { firstScreen } from "./first-screen.tsx";
import { Scene, Screen, type Backdrop } from "./scene.tsx";
import { useWork } from "./use-work.ts";
import { Watch } from "./watch.tsx";

interface AttackProps {
  readonly tables: readonly Table[];
  readonly savedMoves: Moves;
  readonly onMoves: (moves: Moves) => void;
  readonly onDone: (backdrop: Backdrop) => void;
}

export function Attacking(props: AttackProps) {
  const [isShown, setIsShown] = useState(rounds[props.tables.length]!.attack.opening === undefined);
  return isShown ? <CheckersAttack {...props} /> : <OwnAttack {...props} onGiveUp={() => setIsShown(true)} />;
}

const onward = "Repair it";

function OwnAttack({
  tables,
  savedMoves,
  onMoves,
  onDone,
  onGiveUp,
}: AttackProps & { readonly onGiveUp: () => void }) {
  const { goal, briefing, opening, outcome, deadEnd } = rounds[tables.length]!.attack;
  const [model] = useState(() => positionAfter(tables, opening!));
  const [moves, setMoves] = useState(() => resumedAttack(tables, savedMoves));
  const onChange = (changed: Moves): void => {
    setMoves(changed);
    onMoves(changed);
  };
  const isFirst = tables.length === 0;
  const invitation = useMemo(
    () => (isFirst && moves.length === 0 ? invitationTo(model) : undefined),
    [moves],
  );
  const game = useGame({ model, moves, onChange, advice: invitation });
  const { columns } = useMemo(() => boardSheet(game.run, [], 0).sheet, [game.run]);
  const isWon = game.run.broken !== null;
  const plans = columns.flatMap(({ proposed }) => proposed);
  const isLost =
    !isWon &&
    (game.offers.every(({ status }) => status === "stale") || (plans.length === 2 && plans[0] === plans[1]));
  const taps = tapsIn(moves);
  const bar = (
    <div class="bar">
      <button type="button" aria-disabled={moves.length === 0} onClick={() => onChange(firstTaps(moves, -1))}>
        Undo
      </button>
      <button
        type="button"
        class={isWon ? "onward primary" : "onward"}
        onClick={isWon ? () => onDone({ model, taps, count: taps.length }) : onGiveUp}
      >
        {isWon ? onward : "Show me"}
      </button>
    </div>
  );
  const signed = columns.flatMap(({ verdict }) => (verdict.kind === "chosen" ? verdict.values : []));
  const words = isFirst
    ? firstScreen(signed, rounds[0]!.attack)
    : {
        stake: goal,
        briefing: <p>{briefing}</p>,
        outcome: isWon && <p class="ending met triumph">✓ {outcome}</p>,
      };
  return (
    <Scene
      {...{ game, bar }}
      {...words}
      isDone={isWon}
      isGuilty={isWon}
      caption={
        isLost ? (
          <span class="warning">{deadEnd} Undo a move.</span>
        ) : game.caption === "" && !isFirst ? (
          howToPlay
        ) : undefined
      }
    />
  );
}

/** Points at the first message that waits. */
function invitationTo(model: BoardProps["model"]): BoardAdvice {
  const run = runOf(model);
  const first = run.state.inFlight[0]!;
  return {
    text: "",
    pointer: { tap: deliver(run, first, [first.to], true), tag: "tap to deliver", emphasis: "hint" },
  };
}

const howToPlay = "A message waits in its box until you tap it. The reply goes back at once.";

function CheckersAttack({ tables, onDone }: AttackProps) {
  const round = rounds[tables.length]!;
  const { goal, briefing, outcome } = round.attack;
  const question = { level: openingLevel, task: "attack", tables } as const;
  const [verdict, setVerdict] = useState(() => recordedAnswer(question, rounds));
  const work = useWork();
  const begin = (): void => work.start(async (signal) => setVerdict(await search(question, signal)));
  useEffect(() => void (verdict ?? begin()), []);
  const attack = verdict?.kind === "holds" ? undefined : verdict;
  const model = useMemo(() => round.modelOf(tables, (attack?.setting ?? [[1], [2]]) as never), [attack]);
  if (attack === undefined) {
    // An unusual rule may stop this attack too. The next rule is needed all the same.
    const skip = (): void => onDone({ model, taps: [], count: 0 });
    return (
      <Screen stake={goal} class="plain">
        <div class="speech">
          {verdict && (
            <p>Your last rule happens to stop this attack as well, but one question is still open.</p>
          )}
          <Thinking {...work} />
          {!work.isBusy && (
            <button type="button" onClick={skip}>
              Go on without the attack
            </button>
          )}
        </div>
      </Screen>
    );
  }
  const { taps } = attack;
  // Only the last attack is long enough to need a stop.
  const turn = tables.length === rounds.length - 1 ? attack.turn : null;
  return (
    <Watch
      stake={goal}
      briefing={<p>{briefing}</p>}
      {...{ model, taps, turn }}
      isAttack
      turnLabel="Here is the trick."
      outcome={
        <p class="ending harmful">
          {isScripted(openingLevel, tables.length, attack) ? outcome : round.flaws[attack.kind]}
        </p>
      }
      next={{
        label: onward,
        act: () => onDone({ model, taps, count: turn?.after ?? taps.length, seenBy: turn?.node }),
      }}
    />
  );
}
