import type { Page } from "playwright-core";

/** The texts of a page that something cuts off at the right or the left, and what makes the page wider than its window. */
export async function cutTexts(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const found = new Set<string>();
    const root = document.documentElement;
    const nameOf = (element: Element): string =>
      element.localName + [...element.classList].map((name) => `.${name}`).join("");
    if (root.scrollWidth > root.clientWidth) found.add(`the page is ${root.scrollWidth} px wide`);

    /** How far an element is seen, where it does not scroll. */
    const look = (element: Element, left: number, right: number): void => {
      const style = getComputedStyle(element);
      // What only a screen reader reads, what says by itself that it goes on, and drawings with their own tests.
      const isApart = style.clipPath !== "none" || style.textOverflow === "ellipsis";
      const isOutside = style.position === "fixed" || style.position === "absolute";
      if (isApart || isOutside || style.display === "none" || element instanceof SVGElement) return;
      const box = element.getBoundingClientRect();
      if (style.overflowX === "auto" || style.overflowX === "scroll") {
        // A list that scrolls down should not need to scroll sideways, too.
        const isText = element.closest("pre, table, .cm-editor, .html") !== null;
        if (element.scrollWidth > element.clientWidth + 1 && !isText)
          found.add(`${nameOf(element)} scrolls sideways`);
        return;
      }
      const isCutting = style.overflowX === "hidden" || style.overflowX === "clip";
      const [from, to] = isCutting ? [Math.max(left, box.left), Math.min(right, box.right)] : [left, right];
      for (const child of element.childNodes) {
        if (child instanceof Element) look(child, from, to);
        else if (child instanceof Text && child.data.trim() !== "") {
          const range = document.createRange();
          range.selectNodeContents(child);
          for (const line of range.getClientRects()) {
            if (line.width > 0 && (line.right > to + 1 || line.left < from - 1))
              found.add(`“${child.data.trim().slice(0, 40)}” in ${nameOf(element)}`);
          }
        }
      }
    };
    look(document.body, 0, root.clientWidth);
    return [...found];
  });
}
