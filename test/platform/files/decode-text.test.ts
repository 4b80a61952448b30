import { expect, it } from "vitest";
import { decodeText, decodingNote } from "../../../src/platform/files/index.ts";

const text = "Name;Ort\nZoë;Köln\n";

it.each([
  ["UTF-8", Buffer.from(text), "utf-8"],
  ["UTF-8 with a byte-order mark", Buffer.from(`\uFEFF${text}`), "utf-8"],
  ["UTF-16 as Excel saves it", Buffer.from(`\uFEFF${text}`, "utf16le"), "utf-16le"],
  ["UTF-16 without a byte-order mark", Buffer.from(text, "utf16le"), "utf-16le"],
  ["big-endian UTF-16", Buffer.from(`\uFEFF${text}`, "utf16le").swap16(), "utf-16be"],
  ["Windows-1252", Buffer.from(text, "latin1"), "windows-1252"],
])("decodeText decodes %s", (_, bytes, encoding) => {
  expect(decodeText(bytes)).toEqual({ text, encoding });
});

it("decodeText replaces an invalid byte and keeps the other characters", () => {
  const bytes = Buffer.concat([Buffer.from(text), Buffer.from([0xff])]);
  expect(decodeText(bytes).text).toBe(`${text}\uFFFD`);
});

it.each([
  ["little", Buffer.from("नाम,ईमेल\nराम,r@uni.example\n", "utf16le"), "utf-16le"],
  ["big", Buffer.from("नाम,ईमेल\nराम,r@uni.example\n", "utf16le").swap16(), "utf-16be"],
])(
  "decodeText detects %s-endian UTF-16 without a byte order mark in a non-Latin CSV",
  (_, bytes, encoding) => {
    expect(decodeText(bytes)).toEqual({ text: "नाम,ईमेल\nराम,r@uni.example\n", encoding });
  },
);

it("decodeText does not mistake binary data for UTF-16", () => {
  const program = Buffer.from([0x4d, 0x5a, 0x90, 0, 3, 0, 0, 0, 4, 0, 0, 0, 0xff, 0xff, 0, 0]);
  expect(decodeText(program).text).toContain("\0");
});

it("decodingNote reports a guessed encoding and unreadable characters", () => {
  const noteOn = (bytes: Uint8Array): string | null => decodingNote(decodeText(bytes), "roster.csv");
  expect(noteOn(Buffer.from(text))).toBeNull();
  expect(noteOn(Buffer.from("a real \uFFFD"))).toBeNull();
  expect(noteOn(Buffer.from(text, "utf16le"))).toBe("roster.csv is saved in UTF-16.");
  expect(noteOn(Buffer.from(text, "latin1"))).toMatch(/read as Windows-1252\.$/);
  expect(noteOn(Buffer.concat([Buffer.from(`\uFEFF${text}`), Buffer.from([0xff])]))).toMatch(
    /cannot be read\.$/,
  );
});
