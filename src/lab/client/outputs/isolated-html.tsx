import { createContext } from "preact";
import { useContext, useLayoutEffect, useMemo, useRef, useEffect, useState } from "preact/hooks";
import { type Playback, judgedStyle, runsStyle, verdictStyle } from "../../../figures/index.ts";
import { mountPlayer } from "../player/mount.tsx";
import type { GameMemory } from "../player/position.ts";
import { sanitize } from "./sanitize.ts";
import { frameUrl } from "../address.ts";
import { isPrinting } from "./printing.ts";
import { useIdle, useIsNear, whenLongIdle } from "../ui/hooks.ts";
import { FrameQueue } from "./frame-queue.ts";
import { Button } from "../ui/controls.tsx";
import { sharedStyle } from "./shared-style.ts";

/** The course's own style sheets. Styles from a notebook's outputs are never added here. */
const sheetFor = sharedStyle(
  `:host { display: block; } a { color: var(--accent); } ${verdictStyle}${judgedStyle}${runsStyle}`,
);
const known = new Set([verdictStyle, judgedStyle, runsStyle]);

/** Provides the saved answers of a cell's game. */
export const Games = createContext<((game: Playback) => GameMemory) | null>(null);

/** Whether an output has a run to step through. */
export const hasPlayer = (html: string): boolean => html.includes('<div class="paxoslab-player">');

/**
 * An output that contains players. It is rendered in a shadow root, without the scripts that it embeds for other
 * viewers.
 */
export function CourseHtml({ html }: { readonly html: string }) {
  const host = useRef<HTMLDivElement>(null);
  const memoryOf = useContext(Games);
  const { text, playbacks } = useMemo(() => withoutPlayers(html), [html]);
  useLayoutEffect(() => {
    if (text === null) return;
    const root = host.current!.shadowRoot ?? host.current!.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = [sheetFor(host.current!)];
    root.innerHTML = text;
    for (const [index, element] of root.querySelectorAll<HTMLElement>(".player-place").entries()) {
      const playback = playbacks[index];
      if (playback === undefined) continue;
      const isGame = playback.situations.some(({ question }) => question !== undefined);
      mountPlayer(element, { playback, memory: isGame ? memoryOf?.(playback) : undefined });
    }
  }, [text, playbacks, memoryOf]);
  return text === null ? <FramedHtml html={html} /> : <div class="html of-course" ref={host} />;
}

/** The elements that host the players in a rendered output. */
export const playersIn = (output: Element): readonly HTMLElement[] => [
  ...(output.shadowRoot?.querySelectorAll<HTMLElement>(".player-place") ?? []),
];

interface Parts {
  /** The sanitised HTML, or null if sanitising would change its appearance. */
  readonly text: string | null;
  readonly playbacks: readonly Playback[];
}

export function withoutPlayers(html: string): Parts {
  // A template's content is inert: it runs no scripts and loads nothing.
  const template = document.createElement("template");
  template.innerHTML = html;
  const playbacks: Playback[] = [];
  for (const element of template.content.querySelectorAll(".paxoslab-player")) {
    const json = element.querySelector('script[type="application/json"]')?.textContent ?? "";
    playbacks.push(JSON.parse(json) as Playback);
    const container = document.createElement("div");
    container.className = "player-place";
    element.replaceWith(container);
  }
  for (const style of template.content.querySelectorAll("style"))
    if (known.has(style.textContent)) style.remove();
  const safe = sanitize(template.innerHTML, "apart");
  return { text: safe.isWhole ? safe.html : null, playbacks };
}

interface FrameMessage {
  readonly ready?: boolean;
  readonly height?: number;
}

const frameQueue = new FrameQueue();

/** Renders HTML with scripts in a sandboxed iframe, whose opaque origin has no access to the lab. */
export function FramedHtml({ html }: { readonly html: string }) {
  const container = useRef<HTMLDivElement>(null);
  const isIdle = useIdle(true, whenLongIdle);
  const isWanted = useIsNear(container, !isIdle) || isIdle || isPrinting.value;
  const [state, setState] = useState<"waiting" | "running" | "shown" | "stopped">("waiting");
  const frame = useRef({
    start: () => setState("running"),
    pause: () => setState("waiting"),
    stop: () => setState("stopped"),
  }).current;
  const begin = () => {
    frameQueue.enter(frame);
    return () => {
      frameQueue.leave(frame);
      frame.pause();
    };
  };
  useEffect(() => (isWanted ? begin() : undefined), [isWanted, html]);
  return (
    <div class="frame-place" ref={container} aria-busy={state === "waiting" || state === "running"}>
      {(state === "running" || state === "shown") && (
        <Frame
          key={html}
          html={html}
          loaded={() => frameQueue.loaded(frame)}
          shown={() => {
            setState("shown");
            frameQueue.shown(frame);
          }}
        />
      )}
      {state === "stopped" && (
        <p class="plain">
          A script in this output timed out and was stopped. <Button onClick={begin}>Run it again</Button>
        </p>
      )}
    </div>
  );
}

interface FrameProps {
  readonly html: string;
  readonly loaded: () => void;
  readonly shown: () => void;
}

function Frame({ html, loaded, shown }: FrameProps) {
  const frame = useRef<HTMLIFrameElement>(null);
  const [height, setHeight] = useState(80);
  const show = () => frame.current?.contentWindow?.postMessage({ html }, "*");
  // A layout effect adds the listener before the frame can load, so that its "ready" message is not missed.
  useLayoutEffect(() => {
    const onMessage = (event: MessageEvent<FrameMessage>) => {
      const target = frame.current?.contentWindow;
      if (!target || event.source !== target) return;
      if (event.data.ready) {
        loaded();
        show();
      }
      if (typeof event.data.height !== "number") return;
      shown();
      setHeight(Math.ceil(event.data.height));
    };
    addEventListener("message", onMessage);
    return () => removeEventListener("message", onMessage);
  }, []);
  return (
    <iframe
      ref={frame}
      class="framed"
      src={frameUrl}
      onLoad={show}
      sandbox="allow-scripts"
      title="Output drawn by the cell"
      style={{ height: `${Math.min(height, 4000)}px`, "--whole-height": `${height}px` }}
    />
  );
}
