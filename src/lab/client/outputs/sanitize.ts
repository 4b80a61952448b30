import DOMPurify, { type Config } from "dompurify";
import {
  allowedAttributes,
  allowedTags,
  classesIn,
  sanitizeAttribute,
} from "../../../kernel/ipynb/browser.ts";
import {
  resolveExerciseLink,
  resolveNotebookLink,
  resolveSourceLink,
  lessonSlugIn,
  imagesUrl,
} from "../address.ts";

/** Sanitised HTML. `isWhole` is false if sanitising changed its appearance. */
export interface Sanitized {
  readonly html: string;
  readonly isWhole: boolean;
}

/**
 * Removes everything from a notebook's HTML that could run scripts or draw outside its container. Links to notebooks
 * and exercises are rewritten to their pages, other links open in a new tab, and relative image paths are pointed at
 * the server.
 *
 * @param destination `apart` means a shadow root, where class names cannot collide with the page's.
 */
export function sanitize(html: string, destination: "in the page" | "apart" = "in the page"): Sanitized {
  isWhole = true;
  isInShadowRoot = destination === "apart";
  return { html: purifier.sanitize(html, config), isWhole };
}

/** Sanitises HTML for use in Markdown, silently dropping whatever is unsafe. */
export const safeHtml = (html: string): string => sanitize(html).html;

const config: Config = {
  ALLOWED_TAGS: [...allowedTags, "#text"],
  ALLOWED_ATTR: [...allowedAttributes, "rel", "target"],
  // Otherwise leading styles and scripts are parsed into the head, where the hooks do not see them.
  FORCE_BODY: true,
  ALLOW_DATA_ATTR: false,
  ALLOW_ARIA_ATTR: false,
};

/** The placeholder element that DOMPurify inserts and removes to implement FORCE_BODY. */
const forcesBody = "remove";

const purifier = DOMPurify(window);

/** State shared with the hooks during one call of `sanitize`. */
let isWhole = true;
let isInShadowRoot = false;

purifier.addHook("uponSanitizeElement", (_, { tagName, allowedTags }) => {
  if (!allowedTags[tagName] && !["body", "#comment", forcesBody].includes(tagName)) isWhole = false;
});

purifier.addHook("uponSanitizeAttribute", (element, attribute) => {
  const { attrName, attrValue } = attribute;
  const { value, isLoss } = sanitizeAttribute(element.tagName, attrName, attrValue, isOwnClass);
  if (isLoss) isWhole = false;
  attribute.keepAttr = value !== null;
  attribute.attrValue = value ?? "";
});

const pictures = new URL(imagesUrl, location.href);

/** The query that tells the server which folder holds the image. The slugs of the user's own notebooks start with `~`. */
function ownNotebookQuery(): string {
  const slug = lessonSlugIn(location.pathname);
  return slug?.startsWith("~") ? `?beside=${encodeURIComponent(slug)}` : "";
}

/** Whether this is a path relative to the notebook, rather than a URL or an absolute path. */
const isRelative = (src: string): boolean => !/^([a-z][a-z\d+.-]*:|[/#])/i.test(src);

purifier.addHook("afterSanitizeAttributes", (element) => {
  const src = element.tagName === "IMG" ? element.getAttribute("src") : null;
  if (src !== null && isRelative(src))
    element.setAttribute("src", new URL(src, pictures).pathname + ownNotebookQuery());
  // The page's security policy blocks such an image, so the browser shows its alternative text.
  if (src !== null && /^https?:/i.test(src) && !src.startsWith(`${location.origin}/`)) {
    const advice = `(The lab loads no images from the web. Save ${src} beside the notebook, and link to that file.)`;
    element.setAttribute("alt", `${element.getAttribute("alt") ?? ""} ${advice}`.trim());
  }
  const href = element.tagName === "A" ? element.getAttribute("href") : null;
  if (href === null || href.startsWith("#")) return;
  const destination = resolveNotebookLink(href) ?? resolveExerciseLink(href);
  if (destination !== null) {
    element.setAttribute("href", destination);
  } else {
    element.setAttribute("href", resolveSourceLink(href) ?? href);
    element.setAttribute("target", "_blank");
    element.setAttribute("rel", "noopener noreferrer");
  }
});

/** Whether the page's style sheets or its libraries use this class name, in which case a notebook must not use it. */
function isOwnClass(name: string): boolean {
  if (isInShadowRoot) return false;
  if (document.styleSheets.length !== sheetsRead) {
    sheetsRead = document.styleSheets.length;
    ownClasses = classesIn([...document.styleSheets].flatMap(selectorsOf).join("\n"));
  }
  return ownClasses.has(name) || /^(?:cm-|ͼ|katex|js-plotly)/.test(name);
}

let sheetsRead = -1;
let ownClasses: ReadonlySet<string> = new Set();

function selectorsOf(sheet: CSSStyleSheet | CSSGroupingRule): readonly string[] {
  return [...sheet.cssRules].flatMap((rule) => {
    if (rule instanceof CSSStyleRule) return [rule.selectorText, ...selectorsOf(rule)];
    return rule instanceof CSSGroupingRule ? selectorsOf(rule) : [];
  });
}
