/** Only the drawings move. Their buttons are already in their final places, so motion never delays or displaces a tap. */
import type { Drawing, DrawnItem, DrawnRow, Frame, Rect } from "../../../figures/stage/index.ts";

/** The time for one leg of a message's journey. */
const legMs = 220;

/** The time to read the sentence of a step, while a run plays by itself. */
export const readingMs = 1_600;

export const prefersReducedMotion = (): boolean => matchMedia("(prefers-reduced-motion: reduce)").matches;

/** `getAnimations` would lay out the page in the middle of an update. */
const running = new WeakMap<HTMLElement, readonly Animation[]>();

/** Ends any motion, and then shows how the frame `before`, if there is one, became this drawing. */
export function animate(stage: HTMLElement, { rows }: Drawing, before: Frame | null): void {
  for (const animation of running.get(stage) ?? []) animation.cancel();
  const started: Animation[] = [];
  running.set(stage, started);
  if (before === null || prefersReducedMotion()) return;
  const pictures = stage.querySelectorAll(".item > svg");
  for (const [index, [drawn, row]] of rows
    .flatMap((one) => one.items.map((item) => [item, one] as const))
    .entries()) {
    const { key, from, delay = 0 } = drawn.item;
    const isNew = !before.items.some((item) => item.key === key);
    // In a local view, the sender may have no row.
    const sender = rows.find((other) => other.row.lane === (from ?? row.row.lane));
    const poses = posesOf(drawn, row, isNew ? sender?.card : undefined);
    if (poses.length < 2) continue;
    const keyframes = poses.map((pose) => ({ easing: "ease-in-out", ...pose }));
    const timing = {
      duration: legMs * (poses.length - 1),
      delay: legMs * (delay > 1 ? 3 : delay),
      fill: "backwards",
    } as const;
    started.push(pictures[index]!.animate(keyframes, timing));
  }
}

/** @param sender the card from which the item sets out, unless it was already waiting. */
function posesOf(
  { item, rect }: DrawnItem,
  { card, target }: DrawnRow,
  sender: Rect | undefined,
): readonly Keyframe[] {
  const at = (x: number, { y, height }: Rect, scale: number, opacity: number): Keyframe => ({
    transform: `translate(${x - rect.x - rect.width / 2}px, ${y + height / 2 - rect.y - rect.height / 2}px) scale(${scale})`,
    opacity,
  });
  const rest = { transform: "none", opacity: 1 };
  // A message follows its wire: out to its column, and then up or down to its place.
  const departure = sender
    ? [at(sender.x + sender.width * 0.8, sender, 0.5, 0), at(rect.x + rect.width / 2, sender, 0.8, 1)]
    : [];
  const arrival = [...departure, rest];
  if (item.status === "refused") return [...arrival, at(target + rect.width / 2, card, 0.8, 1), rest];
  if (item.status !== "received") return arrival;
  // The message enters the card, and leaves a record of itself where it waited.
  return [...arrival, at(card.x + card.width * 0.6, card, 0.5, 0), { ...rest, opacity: 0 }, rest];
}
