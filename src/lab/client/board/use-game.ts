import { useMemo, useRef, useState } from "preact/hooks";
import {
  boardView,
  captionOf,
  choicesIn,
  deliver,
  offersIn,
  runOf,
  take,
  tapsIn,
  undeliverableIn,
  withPointer,
  withTap,
  type BoardItem,
} from "../../../tools/board/index.ts";
import type { ProtocolTypes, Script } from "../../../protocols/core/index.ts";
import type { BoardProps, Moves } from "./props.ts";

type GameProps = Omit<BoardProps, "title" | "header">;
type Tap = Script<ProtocolTypes>;

/** What the board shows after its moves, and what a tap does to them. */
export function useGame({ model, moves, onChange, offersAll, advice, replay }: GameProps) {
  const played = useMemo(() => runOf(model, moves.flat()), [model, moves]);
  const choices = useMemo(() => choicesIn(replay?.run ?? played), [played, replay]);
  /** A message that was tapped and ignored. It costs no move and stays in flight, since it may yet come to matter. */
  const [ignored, setIgnored] = useState<{ readonly after: Moves; readonly tap: Tap } | null>(null);
  const probe = ignored?.after === moves ? ignored : null;
  const shown = useMemo(() => {
    // Whoever explores a model must be able to deliver even a stale message, which may be at the head of a queue.
    const offers = offersIn(replay?.run ?? played, choices).map((item) =>
      offersAll ? { ...item, status: "waiting" as const } : item,
    );
    const run = replay?.run ?? probe?.tap.reduce(take, played) ?? played;
    const tap = replay?.tap ?? probe?.tap ?? tapsIn(moves).at(-1) ?? [];
    const waiting = replay
      ? offers.flatMap((item) => (item.kind === "message" ? { ...item, isOffered: false } : []))
      : [...(offersAll ? undeliverableIn(played, offers) : []), ...offers];
    const view = boardView(run, tap, waiting);
    const isRefusal = view.moves[view.moves.length - tap.length]?.refusal !== undefined;
    const caption = replay?.caption ?? captionOf(run, tap.length);
    return { run, view, offers, isRefusal, caption, tapLength: tap.length };
  }, [choices, probe]);
  const pointer = advice?.pointer;
  const view = useMemo(
    () => (pointer ? withPointer(shown.view, shown.run, pointer) : shown.view),
    [shown, pointer],
  );
  const [withReplies, setWithReplies] = useState(true);
  const taps = useRef(0);
  const play = (tap: Tap): void => {
    taps.current++;
    onChange(withTap(moves, tap));
  };
  const onTap = ({ key, tap, emphasis }: BoardItem<ProtocolTypes>): void => {
    const action = tap[0]!;
    // A hint has already decided whether the reply is held back.
    if (emphasis === "hint") return play(pointer!.tap);
    if (action.kind !== "deliver") return play(tap);
    if (shown.offers.find((item) => item.key === key)!.status === "stale") {
      taps.current++;
      return setIgnored({ after: moves, tap });
    }
    try {
      play(deliver(played, action, [action.to], withReplies));
    } catch {
      // The reply's step throws. With the reply left in flight, the board meets that error while rendering, and reports it.
      play(tap);
    }
  };
  const step = taps.current + (replay ? 1 : 0);
  return {
    ...shown,
    view,
    choices,
    step,
    isProbe: probe !== null,
    endProbe: () => setIgnored(null),
    withReplies,
    setWithReplies,
    play,
    onTap,
  };
}
