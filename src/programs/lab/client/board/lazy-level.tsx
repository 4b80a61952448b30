import { Button } from "../ui/controls.tsx";
import { reloadIfReachable, useLoaded } from "../ui/loading.tsx";
import type { LevelProps } from "./level.tsx";

/** A level, whose board and protocol are loaded on demand. */
export function LazyLevel({ number, ...props }: LevelProps & { readonly number: number }) {
  const { state, retry } = useLoaded(
    async () => (await import("./level.tsx")).loadLevelView(number),
    `level ${number}`,
  );
  return (
    <div class="level-place" aria-busy={state.kind === "loading"}>
      {state.kind === "ready" && <state.value {...props} />}
      {state.kind === "failed" && (
        <p role="alert">
          The level could not be loaded. {state.message}{" "}
          <Button onClick={() => void reloadIfReachable().then(retry)}>Try again</Button>
        </p>
      )}
    </div>
  );
}
