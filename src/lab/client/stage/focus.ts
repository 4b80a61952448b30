/** The keyboard's way around the stage. */

const directions: Readonly<Record<string, (dx: number, dy: number) => boolean>> = {
  ArrowLeft: (dx, dy) => dx < 0 && dy === 0,
  ArrowRight: (dx, dy) => dx > 0 && dy === 0,
  ArrowUp: (_, dy) => dy < 0,
  ArrowDown: (_, dy) => dy > 0,
};

export function nearestItem(
  within: Element,
  { x, y }: DOMRect,
  isAhead = (_dx: number, _dy: number) => true,
): HTMLElement | undefined {
  return [...within.querySelectorAll<HTMLElement>("button.item")]
    .map((button) => {
      const rect = button.getBoundingClientRect();
      return { button, dx: rect.x - x, dy: rect.y - y };
    })
    .filter(({ dx, dy }) => isAhead(dx, dy))
    .toSorted((a, b) => Math.hypot(a.dx, a.dy) - Math.hypot(b.dx, b.dy))[0]?.button;
}

/** An arrow key moves the focus to the nearest item in its direction. */
export function moveFocus(event: KeyboardEvent): void {
  const isAhead = directions[event.key];
  if (isAhead === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  event.stopPropagation();
  nearestItem(
    event.currentTarget as Element,
    (event.target as Element).getBoundingClientRect(),
    isAhead,
  )?.focus();
}
