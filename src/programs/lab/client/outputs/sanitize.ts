import DOMPurify, { type Config } from "dompurify";
import {
  allowedAttributes,
  allowedTags,
  classesIn,
  sanitizeAttribute,
} from "../../../../notebook/ipynb/browser.ts";
import { addressOfExercise, addressOfNotebook, lessonAt, picturesAddress } from "../address.ts";

/** HTML that stays in its place, and whether it still looks as it was meant to. */
export interface Sanitized {
  readonly html: string;
  readonly isWhole: boolean;
}

/**
 * HTML of a notebook with nothing in it that runs, or reaches out of its place. Links to notebooks and
 * exercises become links to their pages, others open a new tab; pictures beside the notebook come from the server.
 *
 * @param place `apart`: in a shadow root, where no class means anything to the page.
 */
export function sanitize(html: string, place: "in the page" | "apart" = "in the page"): Sanitized {
  isWhole = true;
  isApart = place === "apart";
  return { html: purifier.sanitize(html, config), isWhole };
}

/** HTML as it may stand in a text: what does not stay in its place is left out. */
export const safeHtml = (html: string): string => sanitize(html).html;

const config: Config = {
  ALLOWED_TAGS: [...allowedTags, "#text"],
  ALLOWED_ATTR: [...allowedAttributes, "rel", "target"],
  // Styles and scripts at the beginning would go into a head, which is not looked at.
  FORCE_BODY: true,
  ALLOW_DATA_ATTR: false,
  ALLOW_ARIA_ATTR: false,
};

/** The element that DOMPurify puts first for FORCE_BODY, and takes away again. */
const forcesBody = "remove";

const purifier = DOMPurify(window);

/** Told by the hooks, which DOMPurify calls while it works. */
let isWhole = true;
let isApart = false;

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

const pictures = new URL(picturesAddress, location.href);

/** Tells the server in which folder to look. The slugs of own notebooks begin with a tilde. */
function ownNotebookQuery(): string {
  const slug = lessonAt(location.pathname);
  return slug?.startsWith("~") ? `?beside=${encodeURIComponent(slug)}` : "";
}

/** A path beside the notebook, rather than an address or a path from the server's root. */
const isRelative = (src: string): boolean => !/^([a-z][a-z\d+.-]*:|[/#])/i.test(src);

purifier.addHook("afterSanitizeAttributes", (element) => {
  const src = element.tagName === "IMG" ? element.getAttribute("src") : null;
  if (src !== null && isRelative(src))
    element.setAttribute("src", new URL(src, pictures).pathname + ownNotebookQuery());
  const href = element.tagName === "A" ? element.getAttribute("href") : null;
  if (href === null || href.startsWith("#")) return;
  const place = addressOfNotebook(href) ?? addressOfExercise(href);
  if (place !== null) {
    element.setAttribute("href", place);
  } else {
    element.setAttribute("target", "_blank");
    element.setAttribute("rel", "noopener noreferrer");
  }
});

/** Classes that the page's own style sheets, or its editors, give a meaning. */
function isOwnClass(name: string): boolean {
  if (isApart) return false;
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
