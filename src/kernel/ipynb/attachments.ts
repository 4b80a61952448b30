/** Images that are pasted into a Markdown cell are stored in that cell, and referenced as `attachment:NAME`. */
import type { MimeBundle } from "./types.ts";

export type Attachments = Readonly<Record<string, MimeBundle>>;

/** Encodes spaces and parentheses in the references to attachments, because they would end a link's destination. */
export function withEncodedNames(markdown: string, attachments: Attachments): string {
  let text = markdown;
  for (const name of Object.keys(attachments)) {
    const encoded = name.replaceAll(/[ ()]/g, (character) => `%${character.charCodeAt(0).toString(16)}`);
    if (encoded !== name) text = text.replaceAll(`](attachment:${name}`, () => `](attachment:${encoded}`);
  }
  return text;
}

const reference =
  /(<img\b[^<>]*?\ssrc\s*=\s*)(?:"attachment:([^"]*)"|'attachment:([^']*)'|attachment:([^\s>]*))/gi;

/** Points the images in rendered Markdown at their data. A reference to a missing attachment stays as it is. */
export function inlineAttachments(html: string, attachments: Attachments): string {
  return html.replaceAll(reference, (tag, start: string, ...names: readonly (string | undefined)[]) => {
    const written = (names[0] ?? names[1] ?? names[2] ?? "").replaceAll("&amp;", "&");
    const name = [written, decoded(written)].find((candidate) => Object.hasOwn(attachments, candidate));
    const url = name === undefined ? undefined : dataUrl(attachments[name]!);
    return url === undefined ? tag : `${start}"${url}"`;
  });
}

function decoded(name: string): string {
  try {
    return decodeURIComponent(name);
  } catch {
    // A percent sign that begins no escape is part of the name.
    return name;
  }
}

function dataUrl(bundle: MimeBundle): string | undefined {
  const [mime, data] = Object.entries(bundle).find(([type]) => /^image\/[\w.+-]+$/.test(type)) ?? [];
  if (typeof data !== "string") return undefined;
  // Some programs store SVG as text, and others in base64 like every other image.
  if (data.includes("<")) return `data:${mime},${encodeURIComponent(data.toWellFormed())}`;
  return `data:${mime};base64,${data.replaceAll(/[^\w+/=]/g, "")}`;
}
