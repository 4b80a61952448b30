/** What the whole room sees of a game: its vote sheet, and beside it the state of play, the result or a scene of the replay. */
import type { ComponentChildren } from "preact";
import { formatCount, formatList } from "../../../text/index.ts";
import { beliefLabels, plans, type BoardView, type Scene } from "../../../course/evening/index.ts";
import { Shadow } from "../board/shadow.tsx";
import { Fit } from "../deck/canvas.tsx";
import { FittedSheet } from "../player/fitted-sheet.tsx";
import { Verdict } from "./verdict.tsx";

/** The height that a slide has for a sheet without its legend, and for its rows. A sheet that needs more is shrunk. */
const [sheetHeight, rowsHeight] = [372, 256];

const sheetCss = `.run-sheet .paxoslab-st.paxoslab-st { --paper: var(--ground); overflow: visible; margin-inline: auto; font-family: inherit }
.run-sheet .marks { height: auto; font-size: 11.5px }
.run-sheet .marks li { height: 17px }`;
const onSlideCss = `${sheetCss} [role="img"] > svg { max-height: ${sheetHeight}px }`;

interface Props {
  readonly view: BoardView;
  /** Whether it fills a slide. */
  readonly isProjected?: boolean;
  /** A heading for the words. */
  readonly children?: ComponentChildren;
}

/** The rows have the names of the acceptors, which do not reveal who plays them. */
export function Board({ view, isProjected = false, children }: Props) {
  const { sheet, result, scene } = view;
  const isReplay = result !== null && scene !== null;
  const words = (
    <>
      {children}
      {isReplay ? <SceneWords scenes={result.scenes} index={scene} /> : <Status view={view} />}
    </>
  );
  const boxHeight = isProjected ? Math.max(28, Math.min(72, rowsHeight / sheet.rows.length - 9)) : undefined;
  return (
    <section class="evening-board" aria-label={isReplay ? "Replay" : "All acceptors"}>
      {isProjected ? <Fit max={19}>{words}</Fit> : words}
      <Shadow css={isProjected ? onSlideCss : sheetCss}>
        <FittedSheet {...{ sheet, boxHeight }} last={sheet} values={plans} />
      </Shadow>
    </section>
  );
}

function Status({ view }: { readonly view: BoardView }) {
  const { wards, majority, people, phase, result, beliefs } = view;
  const wiped = wards.filter(({ hasLostDisk }) => hasLostDisk).map(({ name }) => name);
  const bots = wards.filter(({ hasPerson }) => !hasPerson).length;
  return (
    <>
      <div role="status">
        {result && <Verdict result={result} />}
        {phase === "asking" && (
          <p class="verdict">
            Has a value been chosen? {view.believers} of {people} have guessed.
          </p>
        )}
        {view.isLossy && <p class="fault">Every third request is lost.</p>}
        {view.isFlooded && (
          <p class="fault">
            The network is partitioned into {majority} acceptors and {wards.length - majority}.
          </p>
        )}
        {wiped.length > 0 && (
          <p class="fault">
            {formatList(wiped)} lost {wiped.length === 1 ? "its disk" : "their disks"}, with every promise and
            vote.
          </p>
        )}
      </div>
      {phase === "playing" && <p>The room sees no votes until the game ends.</p>}
      <p class="soft">
        {formatCount(people, "player")} · {wards.length} acceptors · majority {majority}
        {bots > 0 && ` · ${formatCount(bots, "bot")}`}
        {phase === "playing" && ` · ${view.answered} answered`}
      </p>
      {beliefs.length > 0 && people > 1 && (
        <p class="soft">
          The room guessed: {beliefs.map(([one, count]) => `${count} × “${beliefLabels[one]}”`).join(" · ")}
        </p>
      )}
    </>
  );
}

function SceneWords({ scenes, index }: { readonly scenes: readonly Scene[]; readonly index: number }) {
  const { title, text, isDecisive } = scenes[index]!;
  return (
    <div class="evening-scene" aria-live="polite" data-decisive={isDecisive}>
      <p class="soft">
        Step {index + 1} of {scenes.length}
        {isDecisive && <strong> · the decisive moment</strong>}
      </p>
      <h2>{title}</h2>
      <p class="moral">{text}</p>
    </div>
  );
}
