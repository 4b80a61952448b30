import { SaxesParser } from "saxes";

export type Drawn = Readonly<Record<string, string>> & { readonly tag: string; text: string };

/** The elements of the still picture in an output. @throws Error if there is none, or if it is not well-formed XML. */
export function pictureIn(html: unknown): readonly Drawn[] {
  const [, base64 = ""] = /<img [^>]*src="data:image\/svg\+xml;base64,([^"]+)"/.exec(String(html)) ?? [];
  const elements: Drawn[] = [];
  const parser = new SaxesParser();
  parser.on("opentag", ({ name, attributes }) => elements.push({ ...attributes, tag: name, text: "" }));
  parser.on("text", (text) => (elements.at(-1)!.text += text));
  parser.write(atob(base64)).close();
  return elements;
}
