import { createHash } from "node:crypto";
export interface Decoded {
  readonly text: string;
  readonly encoding: "utf-8" | "utf-16le" | "utf-16be" | "windows-1252";
  /** Set if some characters could not be decoded and were replaced by `\uFFFD`. */
  readonly isDamaged?: true;
}

/** Decodes a text file in any encoding that common editors and spreadsheets write, and strips the byte order mark. */
export function decodeText(bytes: Uint8Array): Decoded {
  const utf16 = detectByteOrderMark(bytes) ?? detectUnmarkedUtf16(bytes);
  if (utf16 !== null) return { text: new TextDecoder(utf16).decode(bytes), encoding: utf16 };
  try {
    return { text: new TextDecoder("utf-8", { fatal: true }).decode(bytes), encoding: "utf-8" };
  } catch {
    return decodeInvalidUtf8(bytes);
  }
}

/** Returns a note for the user about an unusual encoding, or null for valid UTF-8. */
export function decodingNote({ encoding, isDamaged }: Decoded, file: string): string | null {
  if (isDamaged === true) return `${file} has characters that cannot be read.`;
  if (encoding === "utf-8") return null;
  return encoding === "windows-1252"
    ? `${file} is not saved in UTF-8, and was read as Windows-1252.`
    : `${file} is saved in UTF-16.`;
}

function detectByteOrderMark([first, second]: Uint8Array): "utf-16le" | "utf-16be" | null {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  return first === 0xfe && second === 0xff ? "utf-16be" : null;
}

/** The number of bytes checked to detect UTF-16. */
const sampleBytes = 4_096;

/** Control characters other than white space, which text files do not contain. */
const controls = /[^\P{Cc}\t\n\v\f\r]/u;

/**
 * Detects UTF-16 without a byte order mark. One byte of each Latin letter, space and line break is zero in UTF-16, so
 * text in any script contains zeros, whereas text in the other encodings contains none.
 */
function detectUnmarkedUtf16(bytes: Uint8Array): "utf-16le" | "utf-16be" | null {
  const sample = bytes.subarray(0, Math.min(sampleBytes, bytes.length - (bytes.length % 2)));
  if (!sample.includes(0)) return null;
  const zerosAt = (parity: number): number =>
    sample.reduce((count, byte, index) => count + Number(byte === 0 && index % 2 === parity), 0);
  // A few zeros in a long file indicate corruption rather than UTF-16.
  if (Math.max(zerosAt(0), zerosAt(1)) * 50 < sample.length) return null;
  const encoding = zerosAt(1) > zerosAt(0) ? "utf-16le" : "utf-16be";
  const text = new TextDecoder(encoding).decode(sample);
  // The sample may end in the middle of a surrogate pair.
  return controls.test(text) || text.slice(0, -1).includes("\uFFFD") ? null : encoding;
}

/** Decodes bytes that are not valid UTF-8: as corrupt UTF-8 if they are mostly valid, and otherwise as Windows-1252. */
function decodeInvalidUtf8(bytes: Uint8Array): Decoded {
  const text = new TextDecoder("utf-8").decode(bytes);
  const invalid = text.match(/\uFFFD/g)?.length ?? 0;
  const valid = text.match(/[^\p{ASCII}\uFFFD]/gu)?.length ?? 0;
  const hasByteOrderMark = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf;
  if (hasByteOrderMark || invalid <= valid) return { text, encoding: "utf-8", isDamaged: true };
  return { text: new TextDecoder("windows-1252").decode(bytes), encoding: "windows-1252" };
}

/** Converts Windows line breaks (`\r\n`) to `\n`. */
export function withUnixLineEnds(text: string): string {
  return text.replaceAll("\r\n", "\n");
}

/** The SHA-256 of a string in hex. Line breaks are normalised first, so that the digest is the same on Windows. */
export const textDigest = (text: string): string =>
  createHash("sha256").update(withUnixLineEnds(text)).digest("hex");
