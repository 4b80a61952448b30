/** The game views for a workshop's three pages: participant, projector and instructor. */
import { signal } from "@preact/signals";
import { useEffect, useState } from "preact/hooks";
import {
  scripts,
  type Press,
  type Reply,
  type BoardView,
  type NodeView,
} from "../../../course/evening/index.ts";
import type { GameUpdate } from "../../host/room.ts";
import type { Direction, KeyAction } from "../deck/keys.ts";
import { pause, requestIdempotent, requestOnce } from "../room/connection.ts";
import { RefusedError } from "../server.ts";
import { Button } from "../ui/controls.tsx";
import { Board } from "./board.tsx";
import { Briefing, Introduction } from "./briefing.tsx";
import { Controls, ReplayControls, SaveButton } from "./controls.tsx";
import { Phone } from "./phone.tsx";
import "../style/evening.css";

interface Props {
  /** The zero-based index of the step in the workshop plan. */
  readonly step: number;
  readonly roomKey: string | undefined;
}

/** The pauses between game requests, in milliseconds. */
const delays = { afterFailure: 1_000, betweenBoards: 250 } as const;

/**
 * Long-polls a game's state while the component is mounted. Failures are retried silently, because the surrounding page
 * already reports an unreachable room.
 */
function useGameState<View>(path: string, key: string | undefined, pauseMs = 0): GameUpdate<View> | null {
  const [update, setUpdate] = useState<GameUpdate<View> | null>(null);
  useEffect(() => {
    const unmounted = new AbortController();
    const poll = async (seen: string): Promise<void> => {
      const url = `${path}?seen=${seen}`;
      const next = await requestIdempotent<GameUpdate<View>>("GET", url, {
        key,
        signal: unmounted.signal,
      }).catch(() => null);
      if (next !== null && next.mark !== seen) setUpdate(next);
      await pause(next === null ? delays.afterFailure : pauseMs);
      if (!unmounted.signal.aborted) void poll(next?.mark ?? seen);
    };
    void poll("");
    return () => unmounted.abort();
  }, [path, key]);
  return update;
}

/** Replaces a participant's page while the room waits for a game. */
export function Lobby() {
  return (
    <main class="evening ward-page">
      <h1>You have joined</h1>
      <p role="status">Keep this page open. The games will appear here.</p>
      <Introduction />
    </main>
  );
}

/** Replaces a participant's page during a game. */
export function WardPage({ step, roomKey: key }: Props) {
  const path = `/room/evenings/${step}/ward`;
  const update = useGameState<NodeView>(path, key);
  const [isBusy, setIsBusy] = useState(false);
  const [problem, setProblem] = useState("");
  const send = async (reply: Reply): Promise<void> => {
    setIsBusy(true);
    try {
      await requestIdempotent("POST", path, { key, body: { round: update?.round, reply } });
      setProblem("");
    } catch (error) {
      const isFinal = error instanceof RefusedError && error.status < 500;
      setProblem(isFinal ? error.message : "Cannot reach the workshop. Retrying your answer…");
      // Replies are idempotent, so it is safe to retry.
      if (!isFinal) return await pause(delays.afterFailure).then(async () => send(reply));
    }
    setIsBusy(false);
  };
  if (update === null) return null;
  const { kind, view } = update;
  return (
    <main class="evening ward-page">
      <h1>{scripts[kind].title}</h1>
      {view ? (
        <Phone view={view} reply={(reply) => void send(reply)} isBusy={isBusy} />
      ) : (
        <p role="status">Keep this page open until the instructor starts the game.</p>
      )}
      {!view && <Briefing kind={kind} />}
      {problem !== "" && <p role="alert">{problem}</p>}
      {view?.result && <SaveButton run={view.result.run} />}
    </main>
  );
}

export function GameOnProjector({ step, roomKey, title }: Props & { readonly title: string | null }) {
  const update = useGameState<BoardView>(`/room/evenings/${step}/board`, roomKey, delays.betweenBoards);
  const view = update?.view;
  return (
    <main class="evening">
      <h1 class={view?.result ? "visually-hidden" : ""}>{title}</h1>
      {update && !view && <Briefing kind={update.kind} />}
      {view && <Board view={view} />}
    </main>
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
  const update = useGameState<BoardView>(path, key, delays.betweenBoards);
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
