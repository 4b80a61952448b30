/** A workshop's game on the projector and on the instructor's page. */
import { signal } from "@preact/signals";
import { useEffect, useState } from "preact/hooks";
import type { BoardView, Press } from "../../../course/evening/index.ts";
import { Fit, OnScreen } from "../deck/canvas.tsx";
import type { Direction, KeyAction } from "../deck/keys.ts";
import { requestOnce } from "../room/connection.ts";
import { Button } from "../ui/controls.tsx";
import { Board } from "./board.tsx";
import { Briefing } from "./briefing.tsx";
import { Controls, ReplayControls } from "./controls.tsx";
import { useGameState, type Props } from "./in-room.tsx";

/** The pause between two requests for the board, which changes with every answer. */
const throttleMs = 250;

export function GameOnProjector({ step, roomKey, title }: Props & { readonly title: string | null }) {
  const update = useGameState<BoardView>(`/room/evenings/${step}/board`, roomKey, throttleMs);
  const view = update?.view;
  const heading = <h1 class={view?.result ? "visually-hidden" : "slide-heading"}>{title}</h1>;
  return (
    <OnScreen>
      <div class="slide evening" role="main">
        <div class="slide-body">
          {view ? (
            <Board view={view} isProjected>
              {heading}
            </Board>
          ) : (
            <>
              {heading}
              <Fit max={19}>{update && <Briefing kind={update.kind} />}</Fit>
            </>
          )}
        </div>
        <footer />
      </div>
    </OnScreen>
  );
}

const waitFor = (what: string): KeyAction => ({ words: `wait for ${what}`, act: () => undefined });
const whileLoading = (): KeyAction => waitFor("the game");

/** What the clicker does in the game on the instructor's page. Null once the game has nothing left in that direction. */
export const gameKey = signal<(by: Direction) => KeyAction | null>(whileLoading);

type GameMove = { readonly kind: Press | "begin" | "show"; readonly scene?: number | null };

/** The key never ends a game in which somebody still has to answer. */
function actionIn(view: BoardView | null, by: Direction, send: (move: GameMove) => void): KeyAction | null {
  const action = (words: string, move: GameMove): KeyAction => ({ words, act: () => send(move) });
  if (view === null) return by < 0 ? null : action("start the game", { kind: "begin" });
  const { phase, wards, result, scene } = view;
  if (result === null) {
    if (by < 0 || (phase === "playing" && wards.some(({ isCalled }) => isCalled)))
      return waitFor("the players");
    return phase === "playing"
      ? action("end the game", { kind: "ask" })
      : action("reveal the result", { kind: "tell" });
  }
  const next = (scene ?? -1) + by;
  if (next < -1 || next >= result.scenes.length) return null;
  return action("go on with the replay", { kind: "show", scene: next < 0 ? null : next });
}

export function GamePanel({ step, roomKey: key }: Props) {
  const path = `/room/evenings/${step}/board`;
  const update = useGameState<BoardView>(path, key, throttleMs);
  const [problem, setProblem] = useState("");
  const send = (body: GameMove): void =>
    void requestOnce<{ readonly counts: boolean }>("POST", path, { key, body }).then(
      ({ counts }) =>
        setProblem(
          counts ? "" : "That had no effect: it was already done, or no acceptor is left to apply it to.",
        ),
      (error: unknown) => setProblem((error as Error).message),
    );
  useEffect(() => {
    if (update) gameKey.value = (by) => actionIn(update.view, by, send);
    return () => void (gameKey.value = whileLoading);
  }, [update]);
  if (update === null) return null;
  const { view } = update;
  return (
    <section class="card evening">
      <h2>The room is the cluster</h2>
      {view ? (
        <div class="halves">
          <div>
            <ReplayControls view={view} show={(scene) => send({ kind: "show", scene })} />
            <Controls view={view} press={(kind) => send({ kind })} />
          </div>
          <Board view={view} />
        </div>
      ) : (
        <div class="choice">
          <Button class="strong" onClick={() => send({ kind: "begin" })}>
            Start the game
          </Button>
          Each connected participant becomes an acceptor. Only you can see the votes until the game ends.
        </div>
      )}
      {problem !== "" && <p role="alert">{problem}</p>}
    </section>
  );
}
