/** The buttons that run a game and its replay. */
import { presses, type BoardView, type Press, type SavedGame } from "../../../course/evening/index.ts";
import { version } from "../../../platform/runtime/browser.ts";
import { StepBar } from "../player/steps.tsx";
import { Button, download } from "../ui/controls.tsx";

type OnPress = (press: Press | "begin") => void;

/** The instructor's controls. */
export function Controls({ view, press }: { readonly view: BoardView; readonly press: OnPress }) {
  const { phase, isFlooded, isLossy, isFull, wards, result } = view;
  const needsRepair = isFlooded || isLossy || wards.some(({ isDown }) => isDown);
  const button = (kind: Press, className = "", isDisabled = false) => (
    <Button key={kind} class={className} disabled={isDisabled} onClick={() => press(kind)}>
      {presses[kind]}
    </Button>
  );
  return (
    <div class="controls">
      {phase === "playing" && isFull && (
        <p role="alert">This game has reached its maximum length. End it to see the result.</p>
      )}
      {phase === "playing" && !isFull && (
        <>
          <p>
            {button("hurry", "", !wards.some(({ isCalled }) => isCalled))}
            {button("retry")}
          </p>
          <p>
            {needsRepair ? button("mend") : button("flood", "danger")}
            {button("forget", "danger")}
          </p>
        </>
      )}
      {result && (
        <p class="soft">Playing again replaces this game, so save it first if you want to keep it.</p>
      )}
      <p>
        <NextButton phase={phase} press={press} />
        {result && <SaveButton run={result.run} />}
      </p>
    </div>
  );
}

/** Moves the game on to its next phase. */
export function NextButton({
  phase,
  press,
}: {
  readonly phase: BoardView["phase"];
  readonly press: OnPress;
}) {
  const kind = ({ playing: "ask", asking: "tell", told: "begin" } as const)[phase];
  // The key makes each phase's button a new element, so that a held Enter key does not run through the phases.
  return (
    <Button key={kind} class={kind === "begin" ? "" : "strong"} onClick={() => press(kind)}>
      {kind === "begin" ? "Play it again" : presses[kind]}
    </Button>
  );
}

interface ReplayProps {
  readonly view: BoardView;
  /** Shows a scene, or the result if `scene` is null. */
  readonly show: (scene: number | null) => void;
}

/** Steps through the replay of a finished game. Step 0 is the result, and each scene shows its own number. */
export function ReplayControls({ view: { result, scene }, show }: ReplayProps) {
  if (result === null || result.scenes.length === 0) return null;
  const last = result.scenes.length;
  const go = (step: number): void => show(step <= 0 ? null : Math.min(step, last) - 1);
  return (
    <StepBar step={scene === null ? 0 : scene + 1} {...{ last, go }} words="">
      <Button class={scene === null ? "strong" : ""} onClick={() => go(scene === null ? 1 : 0)}>
        {scene === null ? "Replay the game" : "Back to the result"}
      </Button>
    </StepBar>
  );
}

export function SaveButton({ run }: { readonly run: SavedGame }) {
  const save = () =>
    download(new Blob([JSON.stringify({ ...run, paxoslab: version })]), `evening-${run.kind}.json`);
  return <Button onClick={save}>Save the game</Button>;
}
