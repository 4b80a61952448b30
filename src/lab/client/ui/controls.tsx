import type { ComponentProps, ComponentChildren } from "preact";
import { pushHistory } from "./tab-history.ts";

interface Props extends Omit<ComponentProps<"button">, "class" | "ref"> {
  /** Additional classes, such as `strong`, `quiet` or `danger`. */
  readonly class?: string;
}

/** A styled button. Its default `type` is "button", so it does not submit forms. */
export function Button({ class: more, ...rest }: Props) {
  return <button type="button" class={more === undefined ? "button" : `button ${more}`} {...rest} />;
}

interface LinkProps {
  readonly to: string;
  readonly class?: string;
  readonly children: ComponentChildren;
}

/** An internal link, which navigates without a page load unless the user asks for a new tab. */
export function Link({ to, children, ...rest }: LinkProps) {
  return (
    <a href={to} onClick={followLink} {...rest}>
      {children}
    </a>
  );
}

/** A click handler that navigates without a page load. All links inside its element must be internal. */
export function followLink(event: MouseEvent): void {
  const link = event.target instanceof Element ? event.target.closest("a") : null;
  if (!link || event.metaKey || event.ctrlKey || event.shiftKey || event.button !== 0) return;
  event.preventDefault();
  navigate(link.getAttribute("href")!);
}

export function navigate(path: string): void {
  pushHistory(path);
  scrollTo(0, 0);
  dispatchEvent(new PopStateEvent("popstate"));
}

/** The pointer may move this far between press and release and still count as stationary. */
const jitterPx = 6;

/**
 * Makes clicks survive layout shifts. If an element moves between press and release, browsers send the click to the
 * common ancestor of the two targets, where it does nothing. This redirects it to the element that was pressed.
 */
export function preserveClicks(): void {
  let pressed: HTMLElement | null = null;
  let [x, y] = [0, 0];
  const press = (event: PointerEvent): void => {
    pressed = controlAt(event.target);
    [x, y] = [event.clientX, event.clientY];
  };
  const click = (event: MouseEvent): void => {
    const intended = pressed;
    pressed = null;
    // Clicks from the keyboard or from scripts have no preceding press.
    if (!intended || !event.isTrusted || event.detail === 0) return;
    const hasMoved = Math.hypot(event.clientX - x, event.clientY - y) > jitterPx;
    if (hasMoved || intended.contains(event.target as Node)) return;
    // A link is still worth following if a render has just replaced it, but other detached controls are not.
    if (!intended.isConnected && !(intended instanceof HTMLAnchorElement)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    intended.dispatchEvent(new MouseEvent("click", event));
  };
  addEventListener("pointerdown", press, { capture: true, passive: true });
  addEventListener("click", click, { capture: true });
}

const controlAt = (target: EventTarget | null): HTMLElement | null =>
  target instanceof Element ? target.closest<HTMLElement>("a[href], button, summary, label, input") : null;

/** Saves `content` as a browser download. */
export function download(content: Blob, fileName: string): void {
  const url = URL.createObjectURL(content);
  const link = document.createElement("a");
  link.href = url;
  link.download = fileName;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
