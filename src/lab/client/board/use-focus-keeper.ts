import { useLayoutEffect, useRef } from "preact/hooks";
import { nearestItem } from "../stage/focus.ts";

/** A tap usually removes the button that made it. The focus then passes to the nearest item, or to what follows a win. */
export function useFocusKeeper() {
  const board = useRef<HTMLElement>(null);
  const focused = () => (board.current?.getRootNode() as ShadowRoot | undefined)?.activeElement;
  const before = focused()?.getBoundingClientRect();
  useLayoutEffect(() => {
    if (before === undefined || focused()?.checkVisibility()) return;
    const next =
      board.current!.querySelector<HTMLElement>(".outcome :is(button, a)") ??
      nearestItem(board.current!, before);
    (next ?? board.current!).focus({ preventScroll: true });
  });
  return board;
}
