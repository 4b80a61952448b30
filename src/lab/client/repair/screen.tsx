/** The frame that all screens of a repair share. */
import { createContext, type ComponentChildren } from "preact";
import { useContext, useLayoutEffect } from "preact/hooks";
import { useFocusKeeper } from "../board/use-focus-keeper.ts";

interface Surroundings {
  readonly title: string;
  /** Where the learner is in the game. */
  readonly progress: ComponentChildren;
  /** Whether a screen is replacing another, and so takes over the focus. The first screen of a page must not. */
  readonly isContinued: { current: boolean };
}

export const Around = createContext<Surroundings>(undefined as never);

export interface ScreenProps {
  readonly stake: ComponentChildren;
  readonly class?: string;
  /** Whether the learner has just completed the screen, so that the way on has to be in view. */
  readonly isDone?: boolean;
  readonly onKeyDown?: (event: KeyboardEvent) => void;
  readonly children: ComponentChildren;
}

export function Screen({ stake, class: kind = "", isDone, onKeyDown, children }: ScreenProps) {
  const { title, progress, isContinued } = useContext(Around);
  const section = useFocusKeeper();
  useLayoutEffect(() => {
    if (isContinued.current) bringIntoView(section.current!);
    isContinued.current = true;
  }, [isDone]);
  const classes = `player board briefed repair ${kind}`;
  return (
    <section class={classes} aria-label={title} ref={section} tabIndex={-1} onKeyDown={onKeyDown}>
      <header>
        <div>
          <p class="heading soft">
            <span>{title}</span>
            <span>{progress}</span>
          </p>
          <p class="stake" role="status">
            {stake}
          </p>
        </div>
      </header>
      {children}
    </section>
  );
}

function bringIntoView(section: HTMLElement): void {
  (section.querySelector<HTMLElement>(".bar .primary, .onward.primary") ?? section).focus({
    preventScroll: true,
  });
  // The picture gets its height once its width has been measured.
  requestAnimationFrame(() => {
    const { top, bottom } = section.getBoundingClientRect();
    const header = document.querySelector("header.top");
    // A notebook scrolls in a panel of its own.
    if (header === null) return section.scrollIntoView({ block: top < 0 ? "start" : "nearest" });
    const toolbar = Number(getComputedStyle(section).getPropertyValue("--toolbar-height"));
    const margin = header.getBoundingClientRect().bottom + toolbar;
    if (top < margin || bottom > innerHeight) scrollBy(0, top - margin);
  });
}
