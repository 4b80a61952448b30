/** The layout of a written slide: the words go below a diagram if it stays legible, and otherwise beside its narrow variant. */
import { canvas } from "./canvas.tsx";

interface Room {
  readonly width: number;
  readonly height: number;
}

const [wideWidth, narrowWidth, gap, maxScale] = [762, 356, 10, 1.3];

/** What a diagram may do without, if that keeps it from shrinking. The legend outlasts the axis, since not every arrow has a label. */
const optionalParts = [":not(*)", ".axis, .grid", ".legend", ".legend, .axis, .grid, .subtitle"];

/** Sets the largest text between two sizes that fits a height. */
function fitWords(
  words: HTMLElement,
  height: number,
  max: number,
  min: number = canvas.minFontSize,
): boolean {
  for (let size = max; size >= min; size -= 0.5) {
    words.style.fontSize = `${size}px`;
    if (words.offsetHeight <= height && words.scrollWidth <= words.clientWidth) return true;
  }
  return false;
}

/** The headline takes the place of a diagram's title, but not of the titles of its panels, or of the name of its time axis. */
function withoutTitle(drawing: SVGSVGElement): SVGSVGElement {
  const svg = drawing.cloneNode(true) as SVGSVGElement;
  const lines = [...svg.querySelectorAll("text.title")];
  const isOwn =
    lines
      .map(({ textContent }) => textContent)
      .join(" ")
      .trim() === svg.querySelector("title")?.textContent;
  for (const part of [
    ...(isOwn ? lines : []),
    ...svg.querySelectorAll(":scope > .paper, .subtitle, .outcome"),
  ])
    if (!part.textContent.startsWith("↓")) part.remove();
  return svg;
}

/** The size of a drawing's smallest text, in its own units. */
const smallestText = (svg: SVGSVGElement): number =>
  Math.min(
    ...[...svg.querySelectorAll("text")].map((text) => {
      const { a, b } = text.getScreenCTM()!;
      return (Number.parseFloat(getComputedStyle(text).fontSize) * Math.hypot(a, b)) / svg.getScreenCTM()!.a;
    }),
  );

/** Crops a diagram to its drawing, and scales that to the room. @returns its legibility, of which 1 is just enough. */
function place(picture: ShadowRoot, drawing: SVGSVGElement, room: Room): number {
  let legibility = 0;
  for (const omitted of optionalParts) {
    const svg = withoutTitle(drawing);
    for (const part of svg.querySelectorAll(omitted)) part.remove();
    picture.replaceChildren(svg);
    const { x, y, width, height } = svg.getBBox();
    const scale = Math.min(maxScale, room.width / width, room.height / height);
    legibility = (1.001 * scale * smallestText(svg)) / canvas.minFontSize;
    svg.setAttribute("viewBox", `${x} ${y} ${width} ${height}`);
    svg.style.cssText = `display:block;width:${width * scale}px;height:${height * scale}px;overflow:visible;outline:0`;
    if (legibility >= 1) break;
  }
  return legibility;
}

interface Drawings {
  readonly wide: SVGSVGElement;
  readonly narrow: SVGSVGElement | null;
}

/** @param parts the element around the picture and the words. */
export function arrange(
  parts: HTMLElement,
  picture: ShadowRoot,
  words: HTMLElement,
  { wide, narrow }: Drawings,
): void {
  const height = parts.clientHeight - 4;
  const below = (maxSize: number): number => {
    parts.dataset["layout"] = "below";
    words.style.fontSize = `${maxSize}px`;
    return place(picture, wide, {
      width: wideWidth,
      height: Math.max(40, height - words.offsetHeight - gap),
    });
  };
  const beside = (): number => {
    parts.dataset["layout"] = "beside";
    const scale = place(picture, narrow!, { width: narrowWidth, height });
    return fitWords(words, height, words.querySelector(".choices, .excerpt") ? 17 : 19) ? scale : 0;
  };
  const stacked = [18, 16].map((size) => () => below(size));
  // A poll, code and a quotation are tall, and leave a diagram more room beside them than above them.
  const isTall = words.querySelector(".choices, .excerpt, blockquote") !== null;
  const layouts = narrow === null ? stacked : stacked.toSpliced(isTall ? 0 : 2, 0, beside);
  const scales: number[] = [];
  for (const layOut of layouts) {
    scales.push(layOut());
    if (scales.at(-1)! >= 1) return;
  }
  layouts[scales.indexOf(Math.max(...scales))]!();
}
