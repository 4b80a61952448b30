import { types } from "node:util";
import { crc32, deflateSync } from "node:zlib";
import { plotlyFigureIn, toChartJson } from "../../../text/index.ts";
import { renderSvg, renderElement, renderLink, beginsAsSvg, svgForms } from "./markup.ts";
import { type Representations, hasProperty, isInspectable, methodOf, propertyValue } from "./properties.ts";
import { renderTable } from "./tables.ts";
import { currentCell } from "../current-cell.ts";
import { kernelGlobal } from "../protocol.ts";
import type { Libraries } from "./libraries.ts";
import { plotlyMime } from "./plotly.ts";
import { describe } from "./text.ts";

type Found = Representations | undefined | Promise<Representations | undefined>;

/** The chart and JSX libraries of the notebook's project. Undefined in a browser, where cells have no installed packages. */
function libraries(): Libraries | undefined {
  return (
    Reflect.get(globalThis, kernelGlobal) as { libraries?: () => Libraries } | undefined
  )?.libraries?.();
}

/**
 * Recognises a Vega or Vega-Lite specification by its `$schema`, or a chart with a `toSpec` method, as in
 * vega-lite-api. Each major version has its own MIME type.
 */
function renderVega(value: unknown): Found {
  const toSpec = isInspectable(value) ? methodOf(value, "toSpec") : undefined;
  const specification: unknown = toSpec ? Reflect.apply(toSpec, value, []) : value;
  const schema = isInspectable(specification) ? propertyValue(specification, "$schema") : undefined;
  if (typeof schema !== "string") return undefined;
  const [, library, version] = /\/schema\/(vega|vega-lite)\/v(\d+)(?:\.[\d.]+)?\.json#?$/.exec(schema) ?? [];
  if (library === undefined) return undefined;
  // JupyterLab 4 knows no MIME type of version 6, but its version 5 draws most such charts.
  const versions = version === "6" ? ["6", "5"] : [version];
  const forms = {
    ...Object.fromEntries(
      versions.map((each) => [
        `application/vnd.${library.replace("-", "")}.v${each}+json`,
        toChartJson(specification),
      ]),
    ),
    "text/plain": describe(specification),
  };
  // Pass a copy, because Vega mutates its data.
  const drawn = libraries()?.vega(toChartJson(specification), library === "vega-lite");
  return drawn?.then((more) => ({ ...forms, ...more })) ?? forms;
}

/** Recognises a React or Preact element. */
function renderJsx(value: unknown): Found {
  if (!isInspectable(value) || !hasProperty(value, "props")) return undefined;
  const mark = propertyValue(value, "$$typeof");
  if (typeof mark === "symbol" && /^react\..*element$/.test(mark.description ?? ""))
    return libraries()?.jsx(value, "react");
  // Preact sets `constructor` to undefined, so that JSON cannot pass for an element.
  const isPreact =
    Object.hasOwn(value, "constructor") && !methodOf(value, "constructor") && hasProperty(value, "__v");
  return isPreact ? libraries()?.jsx(value, "preact") : undefined;
}

function renderPlotly(value: unknown): Found {
  const figure = plotlyFigureIn(value, propertyValue);
  if (figure === null) return undefined;
  const forms = { [plotlyMime]: figure };
  const drawn = libraries()?.plotly(figure, currentCell());
  return drawn?.then((more) => ({ ...forms, ...more })) ?? forms;
}

const recognizers: readonly ((value: unknown) => Found)[] = [
  renderImage,
  renderSvg,
  renderElement,
  renderVega,
  renderJsx,
  renderPlotly,
  renderTable,
  renderLink,
  renderCanvas,
];

/**
 * Finds rich representations by duck typing, so that it does not matter which library a value comes from. A value that
 * merely resembles a known type and makes its recogniser throw is shown as text.
 */
export function representationsOf(value: unknown): Found {
  for (const recognise of recognizers) {
    try {
      const forms = recognise(value);
      if (types.isPromise(forms)) return forms.catch(() => undefined);
      if (forms) return forms;
    } catch {
      // The value only resembled this kind.
    }
  }
  return undefined;
}

/**
 * Recognises canvases from `canvas`, `@napi-rs/canvas` and `skia-canvas`, and `sharp` images. They export bytes or a
 * data URL, possibly asynchronously.
 */
function renderCanvas(value: unknown): Found {
  if (!isInspectable(value) || ArrayBuffer.isView(value)) return undefined;
  const method = methodOf(value, "toDataURL") ?? methodOf(value, "toBuffer");
  if (!method) return undefined;
  // Called without an argument, since each library names the types differently; all of them default to PNG.
  const drawn: unknown = Reflect.apply(method, value, []);
  return types.isPromise(drawn) ? drawn.then(renderCanvasExport) : renderCanvasExport(drawn);
}

function renderCanvasExport(drawn: unknown): Found {
  const [, base64] =
    typeof drawn === "string" ? (/^data:image\/[\w+.-]+;base64,(.*)$/s.exec(drawn) ?? []) : [];
  return renderImage(base64 === undefined ? drawn : Buffer.from(base64, "base64"));
}

/** The maximum size of an image in bytes, because a notebook stores its outputs. */
const sizeLimit = 8 * 2 ** 20;

/** Pixels in the form of `ImageData`: red, green, blue and alpha, one byte each, row by row. */
interface Pixels {
  readonly width: number;
  readonly height: number;
  readonly data: Uint8Array | Uint8ClampedArray;
}

const pngSignature = Buffer.from([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a]);

/** The magic numbers of the image formats. Undefined matches any byte. */
const magicNumbers: readonly { readonly mime: string; readonly bytes: readonly (number | undefined)[] }[] = [
  { mime: "image/png", bytes: [...pngSignature] },
  { mime: "image/jpeg", bytes: [0xff, 0xd8, 0xff] },
  { mime: "image/gif", bytes: [...Buffer.from("GIF8")] },
  {
    mime: "image/webp",
    bytes: [...Buffer.from("RIFF"), undefined, undefined, undefined, undefined, ...Buffer.from("WEBP")],
  },
];

/** Recognises an image: the bytes of an image file, a Blob of them, or raw pixels. */
function renderImage(value: unknown): ImageBundle | Promise<ImageBundle | undefined> | undefined {
  if (types.isProxy(value)) return undefined;
  if (value instanceof Blob) return value.size <= sizeLimit ? renderImageBlob(value) : undefined;
  const bytes = toBytes(value);
  if (bytes) return renderImageBytes(bytes);
  return isPixels(value) ? renderImageBytes(encodePng(value)) : undefined;
}

type ImageBundle = Readonly<Record<string, string>>;

async function renderImageBlob(blob: Blob): Promise<ImageBundle | undefined> {
  return renderImageBytes(new Uint8Array(await blob.arrayBuffer()));
}

function renderImageBytes(bytes: Uint8Array): ImageBundle | undefined {
  const mime = sniffMime(bytes);
  if (mime === undefined) return undefined;
  const name = mime.replace(/^image\/|\+xml$/g, "").toUpperCase();
  const size = `${bytes.length.toLocaleString("en")} bytes`;
  if (bytes.length > sizeLimit) {
    return { "text/plain": `${name} image, too large to be shown (${size})` };
  }
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const forms = mime === svg ? svgForms(buffer.toString()) : { [mime]: buffer.toString("base64") };
  return { ...forms, "text/plain": `${name} image (${size})` };
}

const svg = "image/svg+xml";

function sniffMime(bytes: Uint8Array): string | undefined {
  const found = magicNumbers.find((format) =>
    format.bytes.every((byte, index) => byte === undefined || byte === bytes[index]),
  );
  if (found) return found.mime;
  return beginsAsSvg(new TextDecoder().decode(bytes.subarray(0, 1_000))) ? svg : undefined;
}

function toBytes(value: unknown): Uint8Array | undefined {
  if (value instanceof Uint8Array) return value;
  return value instanceof ArrayBuffer ? new Uint8Array(value) : undefined;
}

function isPixels(value: unknown): value is Pixels {
  if (typeof value !== "object" || value === null) return false;
  if (!("width" in value && "height" in value && "data" in value)) return false;
  const { width, height, data } = value;
  const isBytes = data instanceof Uint8ClampedArray || data instanceof Uint8Array;
  if (!isBytes || !Number.isInteger(width) || !Number.isInteger(height)) return false;
  return data.length > 0 && data.length === Number(width) * Number(height) * 4;
}

function encodePng({ width, height, data }: Pixels): Uint8Array {
  const header = Buffer.alloc(13);
  header.writeUInt32BE(width, 0);
  header.writeUInt32BE(height, 4);
  // Bit depth 8, colour type 6 (RGBA), the standard compression and filter methods, and no interlacing.
  header.set([8, 6, 0, 0, 0], 8);
  const rowLength = width * 4;
  const rows = Buffer.alloc(height * (rowLength + 1));
  for (let row = 0; row < height; row++) {
    // Each row starts with its filter type; 0 means none.
    rows.set(data.subarray(row * rowLength, (row + 1) * rowLength), row * (rowLength + 1) + 1);
  }
  return Buffer.concat([
    pngSignature,
    chunk("IHDR", header),
    chunk("IDAT", deflateSync(rows)),
    chunk("IEND", Buffer.alloc(0)),
  ]);
}

/** Length, type, data, and a CRC of type and data (PNG specification, section 5.3). */
function chunk(type: string, data: Buffer): Buffer {
  const body = Buffer.concat([Buffer.from(type, "latin1"), data]);
  const framed = Buffer.alloc(body.length + 8);
  framed.writeUInt32BE(data.length, 0);
  framed.set(body, 4);
  framed.writeUInt32BE(crc32(body), body.length + 4);
  return framed;
}
