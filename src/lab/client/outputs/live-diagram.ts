import type { Change } from "../../../engine/sim/index.ts";

type Target = SVGElement & { readonly dataset: DOMStringMap };

/**
 * Makes a diagram interactive: it shows tooltips for the pointer and the arrow keys, and lets the reader inject faults.
 * The focusable wrapper is kept when the SVG is replaced, so the focus survives a redraw.
 */
export class LiveDiagram {
  readonly #frame = document.createElement("div");
  readonly #drawing = document.createElement("div");
  readonly #tip = document.createElement("div");
  #change: ((change: Change) => void) | null = null;
  #highlighted: Target | null = null;
  /** The indexes of the message and the node selected by keyboard, or -1 for none. */
  #message = -1;
  #node = -1;

  constructor(host: HTMLElement, sheets: CSSStyleSheet[]) {
    const root = host.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = sheets;
    this.#frame.className = "paxoslab-figure";
    this.#frame.tabIndex = 0;
    this.#frame.role = "application";
    this.#tip.className = "paxoslab-tip";
    this.#tip.role = "status";
    this.#tip.hidden = true;
    this.#frame.append(this.#drawing, this.#tip);
    root.append(this.#frame);
    this.#frame.addEventListener("pointermove", (event) => {
      // Browsers also fire this event when the content moves under a stationary pointer.
      if (event.movementX === 0 && event.movementY === 0) return;
      this.#show(targetOf(event), event.clientX, event.clientY);
    });
    this.#frame.addEventListener("pointerleave", () => this.#hide());
    this.#frame.addEventListener("blur", () => this.#hide());
    this.#frame.addEventListener("click", (event) => {
      const { clientX, clientY } = event;
      // Touch screens have no hover, so in a read-only diagram a tap shows the tooltip.
      if (this.#change === null) this.#show(targetOf(event), clientX, clientY);
      else this.#act(nearest([...this.#messages, ...this.#nodes], clientX, clientY), clientX, clientY);
    });
    this.#frame.addEventListener("keydown", (event) => this.#press(event));
  }

  /** @param change injects a fault. Null if the diagram is read-only. */
  show(svg: SVGElement | null, change: ((change: Change) => void) | null): void {
    this.#change = change;
    this.#frame.classList.toggle("changeable", change !== null);
    if (svg === null) return;
    // Replace native tooltips, which are slow to appear.
    for (const title of svg.querySelectorAll("g > title")) {
      (title.parentElement as Element).setAttribute("data-tip", title.textContent);
      title.remove();
    }
    const own = svg.querySelector(":scope > title");
    const keys = "Use the left and right arrow keys to select a message, and up and down to select a node.";
    const enter = change === null ? "" : " Press Enter to drop the message or crash the node.";
    if (own) this.#frame.ariaLabel = `${own.textContent}. ${keys}${enter}`;
    own?.remove();
    this.#drawing.replaceChildren(svg);
    this.#hide();
    if (this.#frame.matches(":focus-visible")) this.#showAt(this.#chosen);
  }

  get #messages(): readonly Target[] {
    return [...this.#drawing.querySelectorAll<Target>("g.m[data-tip]")];
  }

  get #nodes(): readonly Target[] {
    return [...this.#drawing.querySelectorAll<Target>(".ward")];
  }

  /** The element selected by keyboard. */
  get #chosen(): Target | undefined {
    return this.#node === -1 ? this.#messages[this.#message] : this.#nodes[this.#node];
  }

  #press(event: KeyboardEvent): void {
    switch (event.key) {
      case "ArrowRight":
      case "ArrowLeft":
        this.#message = cycleIndex(this.#message, event.key === "ArrowRight" ? 1 : -1, this.#messages.length);
        this.#node = -1;
        this.#showAt(this.#chosen);
        break;
      case "ArrowDown":
      case "ArrowUp":
        this.#node = cycleIndex(this.#node, event.key === "ArrowDown" ? 1 : -1, this.#nodes.length);
        this.#showAt(this.#chosen);
        break;
      case "Enter":
      case " ":
        this.#act(this.#chosen ?? null, ...this.#keyboardPoint());
        break;
      case "Escape":
        this.#hide();
        return;
      default:
        return;
    }
    event.preventDefault();
    event.stopPropagation();
  }

  /**
   * The point at which a keyboard action applies: the start of the message last selected. A node that is crashed from the
   * keyboard therefore crashes when that message is sent.
   */
  #keyboardPoint(): [clientX: number, clientY: number] {
    const box = (this.#messages[this.#message] ?? this.#nodes[0])?.getBoundingClientRect();
    return [(box?.left ?? 0) + 1, (box?.top ?? 0) + 1];
  }

  #act(target: Target | null, clientX: number, clientY: number): void {
    if (target === null || this.#change === null) return;
    const { message, node } = target.dataset;
    if (message !== undefined) this.#change({ kind: "message", id: Number(message) });
    else if (node !== undefined)
      this.#change({ kind: "node", node: Number(node), at: this.#timeAt(clientX, clientY) });
  }

  /** The virtual time at a point in the viewport. */
  #timeAt(clientX: number, clientY: number): number {
    const lanes = this.#drawing.querySelector<SVGGraphicsElement>("[data-times]");
    const matrix = lanes?.getScreenCTM();
    if (!lanes || !matrix) return 0;
    // In the lanes' own coordinates, time always runs along x, however the diagram is rotated.
    return timeAt(
      lanes.dataset["times"] ?? "",
      new DOMPoint(clientX, clientY).matrixTransform(matrix.inverse()).x,
    );
  }

  #showAt(target: Target | undefined): void {
    if (!target) return;
    const box = target.getBoundingClientRect();
    this.#show(target, box.left + Math.min(box.width / 2, 300), box.top + box.height / 2);
  }

  #show(target: Target | null, clientX: number, clientY: number): void {
    if (target === null) return this.#hide();
    if (this.#highlighted !== target) {
      this.#highlighted?.classList.remove("lit");
      this.#highlighted = target;
      target.classList.add("lit");
      const svg = this.#drawing.querySelector("svg");
      svg?.classList.toggle("focus", target.classList.contains("m"));
      const [first = "", ...rest] = (target.dataset["tip"] ?? "").split("\n");
      const head = document.createElement("strong");
      head.textContent = first;
      this.#tip.replaceChildren(head, ...rest.map(row));
      this.#tip.hidden = first === "";
    }
    const box = this.#frame.getBoundingClientRect();
    // A slide is scaled.
    const scale = box.width / this.#frame.offsetWidth;
    const [x, y] = [(clientX - box.left) / scale, (clientY - box.top) / scale];
    const { offsetWidth, offsetHeight } = this.#tip;
    const left = Math.max(4, Math.min(x + 14, box.width / scale - offsetWidth - 6));
    const top = y + 16 + offsetHeight > box.height / scale ? y - offsetHeight - 12 : y + 16;
    this.#tip.style.left = `${left + this.#frame.scrollLeft}px`;
    this.#tip.style.top = `${Math.max(4, top)}px`;
  }

  #hide(): void {
    this.#highlighted?.classList.remove("lit");
    this.#drawing.querySelector("svg")?.classList.remove("focus");
    this.#highlighted = null;
    this.#tip.hidden = true;
  }
}

const targetOf = (event: Event): Target | null =>
  (event.target as Element).closest<Target>("[data-tip], [data-node]");

/** A click within this many pixels of a line hits it. That is half the size of a touch target. */
const hitRadius = 13;

/** The target whose line is nearest to a point in the viewport, or null if none is within the hit radius. */
function nearest(targets: readonly Target[], clientX: number, clientY: number): Target | null {
  let [found, minDistance]: [Target | null, number] = [null, hitRadius];
  for (const target of targets) {
    const distance = distanceTo(target, clientX, clientY);
    if (distance < minDistance) [found, minDistance] = [target, distance];
  }
  return found;
}

function distanceTo(target: Target, clientX: number, clientY: number): number {
  const { left, right, top, bottom } = target.getBoundingClientRect();
  const isFar =
    clientX < left - hitRadius ||
    clientX > right + hitRadius ||
    clientY < top - hitRadius ||
    clientY > bottom + hitRadius;
  const line = target.querySelector<SVGGeometryElement>(".hit");
  const matrix = line?.getScreenCTM();
  if (isFar || !line || !matrix) return Infinity;
  const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(matrix.inverse());
  const length = line.getTotalLength();
  const steps = Math.ceil(length / 3) + 1;
  const points = Array.from({ length: steps }, (_, step) => line.getPointAtLength(3 * step));
  return Math.min(...points.map((point) => Math.hypot(point.x - x, point.y - y)));
}

const cycleIndex = (at: number, step: number, count: number): number =>
  at === -1 && step === -1 ? count - 1 : (at + step + count) % count;

function row(text: string): HTMLElement {
  const line = document.createElement("div");
  line.textContent = text;
  return line;
}

/** Interpolates the time at position `x`. @param scale pairs of position and time, such as `160:0 900:24000`. */
function timeAt(scale: string, x: number): number {
  const points = scale.split(" ").map((point) => point.split(":").map(Number) as [number, number]);
  const next = points.findIndex(([position]) => position >= x);
  const [x1, time1] = points.at(next === -1 ? -1 : Math.max(0, next - 1)) ?? [0, 0];
  const [x2, time2] = points.at(next) ?? [0, 0];
  if (x2 === x1 || x <= x1) return time1;
  return Math.round(time1 + ((time2 - time1) * (x - x1)) / (x2 - x1));
}
