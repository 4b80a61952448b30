/** A browser need not count the taps of a double tap, so it is recognised by time and place. */
const [maxMs, maxPixels] = [500, 16];

/** The buttons that choose something, or lead to another screen. */
const decisive = ".card, .onward";

/** The second half of a double click lands on whatever the first has put under the pointer, and must not press it. */
export function ignoreSecondClicks(root: ShadowRoot): void {
  let first: { readonly event: MouseEvent; readonly button: Element } | undefined;
  const onClick = (event: MouseEvent): void => {
    const button = (event.target as Element).closest("button, a");
    // A click that comes from the keyboard has no count.
    if (button === null || event.detail === 0) return;
    const isSecond =
      first !== undefined &&
      button !== first.button &&
      (button.matches(decisive) || first.button.matches(decisive)) &&
      event.timeStamp - first.event.timeStamp < maxMs &&
      Math.hypot(event.clientX - first.event.clientX, event.clientY - first.event.clientY) < maxPixels;
    if (isSecond) {
      event.stopPropagation();
      event.preventDefault();
    } else first = { event, button };
  };
  root.addEventListener("click", onClick as EventListener, { capture: true });
}
