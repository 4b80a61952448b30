/** The single-player version of the workshop games, in which bots play all nodes but one. */
import { useEffect, useState } from "preact/hooks";
import { unknown } from "valibot";
import {
  Game,
  gameKinds,
  scripts,
  type GameMove,
  type GameSetup,
  type SavedGame,
  GameError,
  openGame,
  boardView,
  nodeView,
} from "../../../course/evening/index.ts";
import { fileLimits, LimitError, requireJsonLimits, requireSize } from "../../../platform/files/browser.ts";
import { version } from "../../../platform/runtime/browser.ts";
import { storeJson, loadJson } from "../model/browser-store.ts";
import { Button } from "../ui/controls.tsx";
import { Header } from "../ui/header.tsx";
import { homeUrl } from "../address.ts";
import { useLoaded } from "../ui/loading.tsx";
import { Board } from "./board.tsx";
import { Introduction } from "./briefing.tsx";
import { NextButton, ReplayControls, SaveButton } from "./controls.tsx";
import { Phone } from "./phone.tsx";
import "../style/evening.css";

const storageKey = `paxoslab:evening:${homeUrl}`;

const newGame = ({ kind, wards }: Pick<GameSetup, "kind" | "wards">): Game =>
  new Game({ kind, wards, people: 1, seed: crypto.getRandomValues(new Uint32Array(1))[0]! });

interface Shown {
  readonly evening: Game;
  /** The error message, if a saved game could not be opened. */
  readonly problem?: string;
  /** The scene of the replay that is shown. */
  readonly scene?: number | null;
}

function loadLastGame(): Shown {
  const saved = loadJson(storageKey, unknown());
  // With three nodes, the player's replies are enough to decide the outcome.
  const first = newGame({ kind: "free", wards: 3 });
  try {
    return { evening: saved === null ? first : openGame(saved) };
  } catch (error) {
    return { evening: first, problem: problemWith("Your last game", error) };
  }
}

async function readGameFile(file: File): Promise<Game> {
  requireSize(file.name, file.size, fileLimits.evening);
  const text = await file.text();
  requireJsonLimits(file.name, text, fileLimits.evening);
  return openGame(JSON.parse(text));
}

function problemWith(name: string, error: unknown): string {
  if (error instanceof LimitError) return error.message;
  const reason =
    error instanceof GameError ? error.message : `it is not a saved game (${(error as Error).message})`;
  return `${name} cannot be opened: ${reason}.`;
}

export function GamePage() {
  // A game is mutated in place, so the state wraps it in a new object each time to trigger a render.
  const [{ evening: game, problem, scene }, setShown] = useState(loadLastGame);
  useEffect(() => {
    document.title = "Play a node · Paxos Lab";
  }, []);
  const show = (next: Game): void => {
    storeJson(storageKey, { ...next.saved, paxoslab: version });
    setShown({ evening: next });
  };
  const take = (move: GameMove): void => {
    game.take(move);
    // There is only one player, so reveal the result as soon as they have guessed it.
    if (game.beliefs.size > 0) game.take({ kind: "tell" });
    show(game);
  };
  const board = boardView(game, "projector", scene);
  return (
    <div>
      <Header />
      <main class="evening alone">
        <h1>Play a node</h1>
        <Introduction />
        <p>Bots play the other acceptors. When no more requests arrive, end the game.</p>
        <GamePicker
          setup={game.setup}
          problem={problem}
          show={show}
          fail={(why) => setShown({ evening: game, problem: why })}
        />
        <div class="halves">
          {game.people === 1 && (
            <Phone view={nodeView(game, 0)} reply={(reply) => take({ kind: "reply", seat: 0, reply })} />
          )}
          <div>
            <Board view={board} />
            <ReplayControls view={board} show={(next) => setShown({ evening: game, scene: next })} />
            <p class="choice">
              <NextButton
                phase={board.phase}
                press={(kind) => (kind === "begin" ? show(newGame(game.setup)) : take({ kind }))}
              />
              {board.result && <SaveButton run={board.result.run} />}
            </p>
          </div>
        </div>
        {board.result && <RunReview run={board.result.run} />}
      </main>
    </div>
  );
}

/** The finished game, message by message. Its player is loaded only when a game has ended. */
function RunReview({ run }: { readonly run: SavedGame }) {
  const { state } = useLoaded(async () => import("./run.tsx"), "run");
  if (state.kind === "failed") return <p role="alert">The player could not be loaded. Reload the page.</p>;
  return state.kind === "ready" ? <state.value.Run run={run} /> : null;
}

interface ChoiceProps {
  readonly setup: GameSetup;
  readonly problem: string | undefined;
  readonly show: (next: Game) => void;
  readonly fail: (problem: string) => void;
}

/** The controls for starting a new game or opening a saved one. */
function GamePicker({ setup, problem, show, fail }: ChoiceProps) {
  const open = async (input: HTMLInputElement): Promise<void> => {
    const [file] = input.files ?? [];
    if (file === undefined) return;
    await readGameFile(file).then(show, (error: unknown) => fail(problemWith(file.name, error)));
    input.value = "";
  };
  return (
    <div class="choice">
      {gameKinds.map((kind, index) => (
        <Button
          key={kind}
          aria-pressed={kind === setup.kind}
          onClick={() => show(newGame({ ...setup, kind }))}
        >
          {index + 1} · {scripts[kind].title}
        </Button>
      ))}
      <select
        class="button"
        aria-label="Number of acceptors"
        value={setup.wards}
        onChange={({ currentTarget }) => show(newGame({ ...setup, wards: Number(currentTarget.value) }))}
      >
        {[...new Set([3, 5, 31, 227, setup.wards])].map((wards) => (
          <option key={wards} value={wards}>
            {wards} acceptors
          </option>
        ))}
      </select>
      <label class="button">
        Open a saved game
        <input
          type="file"
          class="visually-hidden"
          onChange={({ currentTarget }) => void open(currentTarget)}
        />
      </label>
      {problem !== undefined && <p role="alert">{problem}</p>}
    </div>
  );
}
