import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import {
  describeCard,
  describeItem,
  drawFrame,
  placeItems,
  type DrawnItem,
  type Frame,
  type Item,
  type Places,
  type Rect,
  type StageLayout,
} from "../../../figures/stage/index.ts";
import { moveFocus } from "./focus.ts";
import { animate } from "./motion.ts";

interface StageProps<Shown extends Item> {
  readonly frame: Frame & { readonly items: readonly Shown[] };
  readonly layout: StageLayout;
  /** Counts the steps. The picture moves only when this goes up by one, and not when the reader jumps or goes back. */
  readonly step: number;
  readonly zoom?: number;
  readonly onTap?: (item: Shown) => void;
}

/** The nodes, and whatever waits at each. Every item that is offered is a button. */
export function Stage<Shown extends Item>({ frame, layout, step, zoom = 1, onTap }: StageProps<Shown>) {
  const stage = useRef<HTMLDivElement>(null);
  const places = useRef<Places>(new Map());
  const drawing = useMemo(() => {
    places.current = placeItems(frame.items, layout, places.current);
    return drawFrame(frame, layout, places.current);
  }, [frame, layout]);
  const last = useRef({ step, frame });
  useLayoutEffect(() => {
    if (step !== last.current.step)
      animate(stage.current!, drawing, step === last.current.step + 1 ? last.current.frame : null);
    last.current = { step, frame };
  });
  const { width, height } = layout;
  return (
    <div
      class="stage"
      ref={stage}
      style={{ "--width": `${width}`, "--zoom": `${zoom}`, "--height": `${height}px` }}
      onKeyDown={moveFocus}
    >
      {/* A layer that has not changed is not parsed again. */}
      {[drawing.backdrop, ...drawing.rows.map(({ svg }) => svg)].map((svg, layer) => (
        <Svg key={layer} width={width} height={height} svg={svg} />
      ))}
      {drawing.rows.map(({ row, card, items }) => (
        <div key={row.lane} class="node" role="group" aria-label={frame.lanes[row.lane]} style={boxOf(card)}>
          <p class="spoken">{describeCard(row)}</p>
          {items.map((drawn) => (
            <ItemView
              key={drawn.item.key}
              {...drawn}
              card={card}
              onTap={() => onTap?.(drawn.item as Shown)}
            />
          ))}
        </div>
      ))}
    </div>
  );
}

export const boxOf = ({ x, y, width, height }: Rect) => ({
  left: `${x}px`,
  top: `${y}px`,
  width: `${width}px`,
  height: `${height}px`,
});

function ItemView({
  item,
  rect,
  svg,
  card,
  onTap,
}: DrawnItem & { readonly card: Rect; readonly onTap: () => void }) {
  const style = boxOf({ ...rect, x: rect.x - card.x, y: rect.y - card.y });
  const props = { class: "item", style, title: describeItem(item) };
  const picture = <Svg width={rect.width} height={rect.height} svg={svg} />;
  return item.isOffered ? (
    <button type="button" {...props} onClick={onTap}>
      <span class="spoken">{props.title}</span>
      {picture}
    </button>
  ) : (
    <div role="img" aria-label={props.title} {...props}>
      {picture}
    </div>
  );
}

export interface SvgProps {
  readonly width: number;
  readonly height: number;
  /** A drawing from `figures`, in which all text is escaped. */
  readonly svg: string;
}

export const Svg = ({
  width,
  height,
  svg,
  class: name = "drawing",
}: SvgProps & { readonly class?: string }) => (
  <svg
    class={name}
    width={width}
    height={height}
    viewBox={`0 0 ${width} ${height}`}
    aria-hidden="true"
    dangerouslySetInnerHTML={{ __html: svg }}
  />
);
