/** Drives a deck as a clicker does, and judges it as the back row would. */
import type { Frame, Page } from "playwright-core";

/** The smallest legible text, as a share of the screen's height. */
const minShare = 0.025;

/** Waits until the slide is drawn, and its checker or knob has answered. */
export async function settled(page: Page | Frame): Promise<void> {
  await page.waitForFunction(
    () => document.querySelector(".deck .slide") && !document.querySelector('.deck [aria-busy="true"]'),
  );
  await page.evaluate(async () => {
    await new Promise(requestAnimationFrame);
    await document.fonts.ready;
  });
}

export const slideOf = async (page: Page | Frame): Promise<string> =>
  (await page.locator(".on-screen > .slide").getAttribute("data-slide"))!;

/** What cannot be read on the slides that match the selector: small text, wrapped code, and whatever overflows, scrolls or is cut short. */
export async function flawsOn(
  page: Page | Frame,
  selector = ".on-screen > .slide",
): Promise<readonly string[]> {
  return page.locator(selector).evaluateAll((slides, share) => {
    const flaws = new Set<string>();
    const isShown = (element: Element): boolean =>
      element.checkVisibility({ visibilityProperty: true }) &&
      !element.closest(".spoken, .visually-hidden, .katex-mathml, style, title, desc, option");
    const scaleOf = (element: Element, slide: HTMLElement): number => {
      const box = element.getBoundingClientRect();
      if (!(element instanceof SVGGraphicsElement))
        return slide.getBoundingClientRect().width / slide.offsetWidth;
      const { a, b } = element.getScreenCTM()!;
      return box.width === 0 ? Infinity : Math.hypot(a, b);
    };
    const isWrapped = (code: Element): boolean => {
      const range = new Range();
      range.selectNodeContents(code);
      const boxes = [...range.getClientRects()]
        .filter(({ width }) => width > 0)
        .toSorted((a, b) => a.top - b.top);
      const rows = boxes.filter(
        ({ top, height }, nth) => top + height / 2 > (boxes[nth - 1]?.bottom ?? -Infinity),
      );
      return rows.length > code.textContent.split("\n").filter(Boolean).length;
    };
    const look = (element: Element, slide: HTMLElement, room: DOMRect, screenHeight: number): void => {
      const words = [...element.childNodes]
        .flatMap((node) => (node instanceof Text ? node.data : []))
        .join("")
        .trim();
      const box = element.getBoundingClientRect();
      if (words.replaceAll("\u200b", "") !== "" && isShown(element)) {
        const size =
          (Number.parseFloat(getComputedStyle(element).fontSize) * scaleOf(element, slide)) / screenHeight;
        if (size < share - 1e-4) flaws.add(`“${words.slice(0, 30)}” has ${(100 * size).toFixed(1)}%`);
        const slack = screenHeight / 150;
        if (
          box.top < room.top - slack ||
          box.bottom > room.bottom + slack ||
          box.left < room.left - slack ||
          box.right > room.right + slack
        )
          flaws.add(`“${words.slice(0, 30)}” is outside`);
      }
      if (element.matches('[role="alert"], .outputs .error')) flaws.add(`an error: ${element.textContent}`);
      const isCode = element.matches("pre > code, .excerpt code, .diff code, .line > :last-child");
      if (isCode && slide.querySelector('[data-kind="written"]') && isWrapped(element))
        flaws.add(`“${element.textContent.trim().slice(0, 30)}” wraps`);
      // A game's question depends on what the node has received.
      if (/^\+\d+ more$/.test(words) && element.closest(".game")) flaws.add("a message is hidden");
      const isBox = element.matches(".fit, .room, .scrolled, .diagram, .halves, .run, .slide-body");
      if (
        isBox &&
        element instanceof HTMLElement &&
        (element.scrollHeight > element.clientHeight + 3 || element.scrollWidth > element.clientWidth + 3)
      )
        flaws.add(`.${element.className} overflows`);
      for (const child of [...element.children, ...(element.shadowRoot?.children ?? [])])
        look(child, slide, room, screenHeight);
    };
    for (const slide of slides as HTMLElement[]) {
      const screenHeight = slide.closest(".pages") ? slide.offsetHeight : innerHeight;
      for (const part of slide.children) look(part, slide, part.getBoundingClientRect(), screenHeight);
    }
    return [...flaws];
  }, minShare);
}

/** What a press can change. */
const stateOf = async (page: Page): Promise<string> =>
  page.evaluate(() => {
    const all = (root: Element | ShadowRoot): string =>
      root.innerHTML +
      [...root.querySelectorAll("*")].map(({ shadowRoot }) => (shadowRoot ? all(shadowRoot) : "")).join("");
    return all(document.querySelector(".on-screen")!) + (document.querySelector("select")?.value ?? "");
  });

/** Presses PageDown until that changes nothing, and calls `see` in every state. */
export async function pressThrough(page: Page, see: (slide: string) => Promise<void>): Promise<void> {
  for (let before = "", state; ; before = state) {
    await settled(page);
    state = await stateOf(page);
    if (state === before) return;
    await see(await slideOf(page));
    await page.keyboard.press("PageDown");
  }
}
