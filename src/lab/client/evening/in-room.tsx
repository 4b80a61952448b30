/** A workshop's game on a participant's page, which does without the code that draws the board. */
import { useEffect, useState } from "preact/hooks";
import { scripts, type Reply, type NodeView } from "../../../course/evening/index.ts";
import type { GameUpdate } from "../../host/room.ts";
import { pause, requestIdempotent } from "../room/connection.ts";
import { RefusedError } from "../server.ts";
import { Briefing, Introduction } from "./briefing.tsx";
import { SaveButton } from "./controls.tsx";
import { Phone } from "./phone.tsx";
import "../style/evening.css";

export interface Props {
  /** The zero-based index of the step in the workshop plan. */
  readonly step: number;
  readonly roomKey: string | undefined;
}

const retryMs = 1_000;

/**
 * Long-polls a game's state while the component is mounted. Failures are retried silently, because the surrounding page
 * already reports an unreachable room.
 */
export function useGameState<View>(
  path: string,
  key: string | undefined,
  pauseMs = 0,
): GameUpdate<View> | null {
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
      await pause(next === null ? retryMs : pauseMs);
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
      if (!isFinal) return await pause(retryMs).then(async () => send(reply));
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
