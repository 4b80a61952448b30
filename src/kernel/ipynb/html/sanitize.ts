import sanitizeHtml from "sanitize-html";
import { allowedTags, classesIn, sanitizeAttribute } from "./sanitize-rules.ts";
import { pageStyle } from "./style.ts";

/** Sanitized HTML. `isWhole` is true if sanitizing did not change its appearance. */
export interface Sanitized {
  readonly html: string;
  readonly isWhole: boolean;
}

const pageClasses = classesIn(pageStyle);
/** KaTeX's classes are reserved too, because their styles can reposition elements. */
const isReservedClass = (name: string): boolean => pageClasses.has(name) || name.startsWith("katex");

const allowed = new Set(allowedTags);

const voidTags = ["br", "hr", "img", "col", "wbr"];
const endOfVoid = new RegExp(`(<(?:${voidTags.join("|")})\\b[^>]*) />`, "g");

/** Sanitizes HTML without a browser, using the same rules that the lab's web UI gives to DOMPurify. */
export function sanitize(html: string): Sanitized {
  let isWhole = true;
  const sanitizeTag: sanitizeHtml.Transformer = (tagName, attributes) => {
    if (!allowed.has(tagName)) isWhole = false;
    const attribs: Record<string, string> = {};
    for (const [name, value] of Object.entries(attributes)) {
      const { value: kept, isLoss } = sanitizeAttribute(tagName, name, value, isReservedClass);
      if (isLoss) isWhole = false;
      if (kept !== null) attribs[name] = kept;
    }
    return { tagName, attribs };
  };
  const clean = sanitizeHtml(html, {
    allowedTags: [...allowedTags],
    allowedAttributes: false,
    transformTags: { "*": sanitizeTag },
    allowedSchemes: ["http", "https", "mailto"],
    allowedSchemesByTag: { img: ["http", "https", "data", "attachment"] },
    parseStyleAttributes: false,
    selfClosing: [...voidTags, "path", "rect", "circle", "ellipse", "line", "polyline", "polygon"],
    // SVG has attributes in mixed case, such as viewBox.
    parser: { lowerCaseAttributeNames: false, recognizeSelfClosing: true },
  });
  return { html: clean.replaceAll(endOfVoid, "$1>").replaceAll(" />", "/>"), isWhole };
}
