import type { Locator } from "playwright-core";

/** Something to tap, and its place in the viewport. */
export interface Target {
  /** Its name, without the tag that a message gets when it ceases to matter. */
  readonly name: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** Whether it is wholly in the viewport, and nothing covers its centre. */
  readonly isInView: boolean;
}

/** The visible controls of a board. Unlike Playwright's actions, this neither scrolls nor waits for animations. */
export const targetsOn = async (board: Locator): Promise<readonly Target[]> =>
  board.locator("button, a, label").evaluateAll((controls) =>
    controls
      .filter((control) => control.checkVisibility({ visibilityProperty: true }))
      .map((control) => {
        const name = (control.closest(".item")?.getAttribute("title") ?? control.textContent).replace(
          " (no effect)",
          "",
        );
        const { x, y, width, height, right, bottom } = control.getBoundingClientRect();
        const hit = (control.getRootNode() as ShadowRoot).elementFromPoint(x + width / 2, y + height / 2);
        const isInside = x >= 0 && y >= 0 && right <= innerWidth && bottom <= innerHeight;
        return { name, x, y, width, height, isInView: isInside && control.contains(hit) };
      }),
  );

export const isHardToTap = ({ isInView, width, height }: Target): boolean =>
  !isInView || Math.min(width, height) < 44;

/** The targets that are still offered, but no longer in the same place. */
export const movedTargets = (before: readonly Target[], after: readonly Target[]): readonly Target[] =>
  before.filter(({ name, x, y }) => {
    const namesakes = after.filter((target) => target.name === name);
    return namesakes.length > 0 && !namesakes.some((target) => target.x === x && target.y === y);
  });
