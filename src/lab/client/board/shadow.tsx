import { render, type ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { style as figureStyle } from "../../../figures/index.ts";
import { sheetStyle } from "../../../figures/sheet/index.ts";
import { playerStyle } from "../player/style.ts";
import boardCss from "./board.css?inline";
import { ignoreSecondClicks } from "./second-click.ts";

/** Renders a board in a shadow root with the player's styles, which isolates it from those of the page. */
export function Shadow({
  css = "",
  children,
}: {
  readonly css?: string | undefined;
  readonly children: ComponentChildren;
}) {
  const host = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const root = host.current!.attachShadow({ mode: "open" });
    ignoreSecondClicks(root);
    return () => render(null, root);
  }, []);
  useLayoutEffect(() => {
    render(
      <>
        <style>{playerStyle + figureStyle + sheetStyle + boardCss + css}</style>
        {children}
      </>,
      host.current!.shadowRoot!,
    );
  });
  return <div ref={host} />;
}
