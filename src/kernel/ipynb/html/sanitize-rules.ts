// The allowlists for HTML in notebooks, shared by the HTML export (sanitize.ts) and the lab's web UI.
const words = (text: string): readonly string[] => text.trim().split(/\s+/);

/** SVG elements other than scripts, styles, links and references. */
const svgTags = words("svg g path rect circle ellipse line polyline polygon text tspan");

/** The purely presentational elements: none of them loads, submits, runs or styles anything outside itself. */
export const allowedTags: readonly string[] = [
  ...words(`a abbr b bdi bdo blockquote br caption center cite code col colgroup dd del details dfn div dl dt em
    figcaption figure font h1 h2 h3 h4 h5 h6 hr i img ins kbd li mark meter ol p pre progress q rp rt ruby s samp
    section small span strike strong sub summary sup table tbody td tfoot th thead time tr tt u ul var wbr`),
  ...svgTags,
];

const globalAttributes = words("align aria-hidden aria-label class dir id lang role style tabindex title");

const attributesByTag: Readonly<Record<string, readonly string[]>> = {
  a: words("href name"),
  img: words("alt height src width"),
  table: words("border width"),
  td: words("colspan rowspan valign width"),
  th: words("colspan rowspan scope valign width"),
  tr: words("valign"),
  col: words("span width"),
  colgroup: words("span"),
  ol: words("reversed start type"),
  li: words("value"),
  details: words("open"),
  progress: words("max value"),
  meter: words("high low max min optimum value"),
  time: words("datetime"),
  font: words("color"),
};

const svgAttributes = new Set(
  words(`cx cy d dominant-baseline dx dy fill fill-opacity fill-rule font-family font-size font-style font-variant
    font-weight height opacity pathLength points preserveAspectRatio r rx ry stroke stroke-dasharray
    stroke-dashoffset stroke-linecap stroke-linejoin stroke-miterlimit stroke-opacity stroke-width text-anchor
    transform viewBox width x x1 x2 xmlns y y1 y2`).map((name) => name.toLowerCase()),
);

/** Every attribute that is allowed on some element, in lower case. */
export const allowedAttributes: readonly string[] = [
  ...new Set([...globalAttributes, ...Object.values(attributesByTag).flat(), ...svgAttributes]),
];

const roles = new Set(["figure", "group", "img", "list", "listitem", "note", "presentation", "table"]);

/** The result of sanitizing an attribute. `isLoss` is true if the removal changes how the HTML looks. */
export interface SanitizedAttribute {
  /** Null if the attribute is removed. */
  readonly value: string | null;
  readonly isLoss: boolean;
}

const lost: SanitizedAttribute = { value: null, isLoss: true };
const dropped: SanitizedAttribute = { value: null, isLoss: false };
const kept = (value: string): SanitizedAttribute => ({ value, isLoss: false });

/** @param isReservedClass whether the host page styles this class, in which case the class is removed. */
export function sanitizeAttribute(
  tag: string,
  attribute: string,
  value: string,
  isReservedClass: (name: string) => boolean,
): SanitizedAttribute {
  const name = attribute.toLowerCase();
  if (!isAllowed(tag.toLowerCase(), name)) return { value: null, isLoss: !isHarmless(name) };
  switch (name) {
    case "style": {
      // A link in a notebook must not look like a button of the page.
      if (tag.toLowerCase() === "a") return lost;
      const { style, isWhole } = sanitizeStyle(value);
      return { value: style === "" ? null : style, isLoss: !isWhole };
    }
    case "class": {
      const names = words(value).filter((item) => isRendererClass(item, tag) || !isReservedClass(item));
      return names.join("") === "" ? dropped : kept(names.join(" "));
    }
    // The host page's own ids contain a colon, so the ids allowed here cannot collide with them.
    case "id":
      return /^[\p{L}\p{M}\p{N}_.-]+$/u.test(value) ? kept(value) : dropped;
    // Scripts may focus the element, but the Tab key does not reach it.
    case "tabindex":
      return value === "-1" ? kept(value) : dropped;
    case "role":
      return roles.has(value) ? kept(value) : dropped;
    case "href":
      return /^(?:https?|mailto):/i.test(value) || isRelative(value) ? kept(value) : lost;
    case "src":
      return /^(?:https?:|data:image\/|attachment:)/i.test(value) || isRelative(value) ? kept(value) : lost;
    case "fill":
    case "stroke":
      return /url\s*\(/i.test(value) ? lost : kept(value);
    default:
      return kept(value);
  }
}

function isAllowed(tag: string, name: string): boolean {
  if (svgTags.includes(tag) && svgAttributes.has(name)) return true;
  return globalAttributes.includes(name) || (attributesByTag[tag] ?? []).includes(name);
}

/** Attributes that have no effect without scripts and style sheets. */
const isHarmless = (name: string): boolean => /^(?:data-|aria-|xmlns|xml:|version$|cell)/.test(name);

/** Whether the page styles this class for notebooks: highlighted code, a note box or a display formula. */
const isRendererClass = (name: string, tag: string): boolean =>
  /^(?:hljs(?:-[\w-]+)?|language-[\w-]+|(?:markdown-)?alert(?:-[a-z]+)?)$/.test(name) ||
  (name === "math" && tag.toLowerCase() === "p");

/** Whether a URL has no scheme. Browsers ignore spaces and control characters in a URL, so we do too. */
function isRelative(url: string): boolean {
  // oxlint-disable-next-line no-control-regex -- browsers leave them out.
  return !/^[a-z][a-z\d+.-]*:/i.test(url.replaceAll(/[\u0000-\u0020]/g, ""));
}

/** The classes that a style sheet refers to. */
export function classesIn(css: string): ReadonlySet<string> {
  return new Set([...css.matchAll(/\.(-?[a-z_][\w-]*)/gi)].map(([, name = ""]) => name));
}

/**
 * The CSS properties allowed in a style attribute. None of them can reposition an element, and {@link fitsPage} limits
 * their lengths.
 */
const properties = new Set(
  `align-items background background-color border border-bottom border-collapse border-color border-left border-radius
  border-right border-spacing border-style border-top border-width caption-side color column-gap display
  dominant-baseline empty-cells fill fill-opacity flex flex-basis flex-direction flex-grow flex-shrink flex-wrap
  font-family font-size font-style font-variant font-variant-numeric font-weight gap grid-template-columns height
  justify-content letter-spacing list-style-type margin margin-bottom margin-left margin-right margin-top max-height
  max-width min-height min-width opacity overflow overflow-wrap overflow-x overflow-y padding padding-bottom
  padding-left padding-right padding-top row-gap stroke stroke-dasharray stroke-linecap stroke-linejoin
  stroke-opacity stroke-width text-align text-anchor text-decoration text-indent text-transform vertical-align
  white-space width word-break`.split(/\s+/),
);

/** Matches one CSS value: a keyword, a quoted name, a colour, or a number with its unit. */
const word =
  /^(?:[a-z][a-z-]*|"[\w -]*"|'[\w -]*'|#[\da-f]{3,8}|(?:rgb|hsl)a?\([\d\s.,%/]*\)|[\d.]+(?:[a-z]+|%)?)$/i;

/** Pixels per unit. Units that depend on the page, such as vw, are not allowed. */
const pixelsPerUnit: Readonly<Record<string, number>> = {
  px: 1,
  pt: 4 / 3,
  em: 16,
  rem: 16,
  ch: 10,
  ex: 8,
  fr: 1,
  "": 1,
};

/** The longest accepted style attribute, in characters. */
const maxStyleLength = 2_000;
const maxPixels = 1_000;
/** The largest font size, in pixels. Relative sizes multiply in nested elements, so they are allowed only up to 1em or 100%. */
const maxFontPixels = 48;

/** Keeps the allowed declarations. `isWhole` is true if none was removed. */
function sanitizeStyle(text: string): { readonly style: string; readonly isWhole: boolean } {
  if (text.length > maxStyleLength) return { style: "", isWhole: false };
  const declarations = text
    .replaceAll(/\/\*[^]*?\*\//g, "")
    .split(";")
    .map((declaration) => declaration.trim())
    .filter((declaration) => declaration !== "");
  const kept = declarations.filter(isAllowedDeclaration);
  return { style: kept.join("; "), isWhole: kept.length === declarations.length };
}

function isAllowedDeclaration(declaration: string): boolean {
  const colon = declaration.indexOf(":");
  const property = declaration.slice(0, colon).trim().toLowerCase();
  const words = declaration.slice(colon + 1).match(/"[^"]*"|'[^']*'|\w+\([^()]*\)|[^\s,]+/g) ?? [];
  return properties.has(property) && words.every((item) => word.test(item) && fitsPage(item, property));
}

function fitsPage(word: string, property: string): boolean {
  const [, number, unit = ""] = /^([\d.]+)([a-z]*|%)$/i.exec(word) ?? [];
  if (number === undefined) return true;
  // Percentages multiply in nested elements, too.
  if (unit === "%") return Number(number) <= 100;
  const pixels = Number(number) * (pixelsPerUnit[unit.toLowerCase()] ?? Infinity);
  if (property !== "font-size") return pixels <= maxPixels;
  return ["em", "ex", "ch"].includes(unit) ? Number(number) <= 1 : pixels <= maxFontPixels;
}
