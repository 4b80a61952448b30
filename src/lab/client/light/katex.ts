import type { KatexOptions } from "katex";
import type * as dist from "katex/dist/katex.mjs";

type Katex = typeof dist;

/**
 * Replaces KaTeX in the bundle, since most lessons have no formulas. It emits a custom element that loads the real
 * KaTeX on demand, and shows the formula's source until then.
 */
export function renderToString(source: string, options: KatexOptions): string {
  const formula = document.createElement("lab-formula");
  formula.setAttribute("options", JSON.stringify(options));
  formula.textContent = source;
  return formula.outerHTML;
}

let katex: Katex | undefined;
/** Shared, so that formulas are drawn in order. Separate calls of `import` may resolve in any order. */
let loading: Promise<Katex> | undefined;

/** The commands that formulas have defined. A notebook usually defines them in one cell and uses them in others. */
const macros = {};

class Formula extends HTMLElement {
  connectedCallback(): void {
    const options = this.getAttribute("options");
    // Already rendered: this callback also fires when the element is moved.
    if (options === null) return;
    const draw = ({ renderToString: render }: Katex): void => {
      this.removeAttribute("options");
      this.innerHTML = render(this.textContent, { ...(JSON.parse(options) as KatexOptions), macros });
    };
    if (katex) draw(katex);
    else void (loading ??= import("katex/dist/katex.mjs")).then((loaded) => draw((katex = loaded)));
  }
}

customElements.define("lab-formula", Formula);
