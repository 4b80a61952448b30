/**
 * A slide is laid out on a canvas of one size, which is then scaled to the screen or the paper. The canvas is as wide as a
 * diagram, and so low that text of 11 pixels has 2.5% of its height.
 */
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useListeners } from "../ui/hooks.ts";

export const canvas = { width: 780, height: 438.75, minFontSize: 11 } as const;

const scaleOfWindow = (): number => Math.min(innerWidth / canvas.width, innerHeight / canvas.height);

export function OnScreen({ children }: { readonly children: ComponentChildren }) {
  const [scale, setScale] = useState(scaleOfWindow);
  useListeners((signal) => addEventListener("resize", () => setScale(scaleOfWindow()), { signal }), []);
  return (
    <div class="on-screen" style={{ "--scale": `${scale}` }}>
      {children}
    </div>
  );
}

interface FitProps {
  /** The largest size of the text, in pixels. */
  readonly max: number;
  readonly class?: string;
  readonly children: ComponentChildren;
}

/** Sets its text as large as fits. Text that does not fit at the smallest size is shrunk further rather than cut off. */
export function Fit({ max, class: kind = "", children }: FitProps) {
  const box = useRef<HTMLDivElement>(null);
  const fit = (): void => {
    const { current } = box;
    if (current === null) return;
    for (let size = max; size >= 4; size -= size > canvas.minFontSize ? 0.5 : 1) {
      current.style.fontSize = `${size}px`;
      if (current.scrollHeight <= current.clientHeight && current.scrollWidth <= current.clientWidth) return;
    }
  };
  useLayoutEffect(fit);
  useListeners((signal) => {
    document.fonts.addEventListener("loadingdone", fit, { signal });
    // Pictures load, and output may be drawn later.
    box.current!.addEventListener("load", fit, { signal, capture: true });
    const observer = new MutationObserver(fit);
    observer.observe(box.current!, { childList: true, subtree: true });
    signal.addEventListener("abort", () => observer.disconnect());
  }, []);
  return (
    <div class={`fit ${kind}`} ref={box}>
      {children}
    </div>
  );
}
