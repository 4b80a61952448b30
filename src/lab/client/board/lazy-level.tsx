import { gameLevelNumbered } from "../../../course/levels/index.ts";
import { openingLevel } from "../../../course/repair/index.ts";
import { homeUrl } from "../address.ts";
import { Button } from "../ui/controls.tsx";
import { reloadIfReachable, useLoaded } from "../ui/loading.tsx";
import type { LevelProps } from "./props.ts";
import { levelReadProblem, levelSaveProblem } from "./results.ts";

export async function loadLevel(number: number) {
  if (number === openingLevel) return (await import("../repair/opening.tsx")).Opening;
  const level = gameLevelNumbered(number);
  return level
    ? (await import("./game.tsx")).loadGameView(level)
    : (await import("./level.tsx")).loadLevelView(number);
}

/** A level, whose board and protocol are loaded on demand. */
export function LazyLevel({ number, ...props }: LevelProps & { readonly number: number }) {
  const { state, retry } = useLoaded(async () => loadLevel(number), `level ${number}`);
  return (
    <div class="level-place" aria-busy={state.kind === "loading"}>
      {levelReadProblem.value !== null && (
        <p role="alert" class="notice warning">
          {levelReadProblem.value} <Button onClick={() => (levelReadProblem.value = null)}>Close</Button>
        </p>
      )}
      {state.kind === "ready" && <state.value {...props} home={location.origin + homeUrl} />}
      {levelSaveProblem.value !== null && (
        <p role="alert" class="notice warning">
          Your moves could not be saved: {levelSaveProblem.value} They are safe in this browser, and saving is
          retried with your next move or visit.
        </p>
      )}
      {state.kind === "failed" && (
        <p role="alert">
          The level could not be loaded. {state.message}{" "}
          <Button onClick={() => void reloadIfReachable().then(retry)}>Try again</Button>
        </p>
      )}
    </div>
  );
}
