import { describe, expect, test } from "vitest";
import { darkTheme, neutralInk, lightTheme, type Theme } from "../../src/figures/palette.ts";

/** Relative luminance and contrast by WCAG 2.2. */
function contrast(a: string, b: string): number {
  const [light, dark] = [luminance(a), luminance(b)].toSorted((x, y) => y - x) as [number, number];
  return (light + 0.05) / (dark + 0.05);
}

function luminance(colour: string): number {
  const [red, green, blue] = [1, 3, 5].map((at) => {
    const share = Number.parseInt(colour.slice(at, at + 2), 16) / 255;
    return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
  }) as [number, number, number];
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

describe.each([
  ["light", lightTheme],
  ["dark", darkTheme],
])("the %s theme", (_, theme: Theme) => {
  test.each(["ink", "muted"] as const)("%s text has a contrast above 4.5:1 with the background", (role) => {
    expect(contrast(theme[role], theme.paper)).toBeGreaterThan(4.5);
  });

  test.each(["phase1", "phase2", "refusal", "decision", "other", "fault"] as const)(
    "%s lines have a contrast above 3:1 with the background",
    (role) => {
      expect(contrast(theme[role], theme.paper)).toBeGreaterThan(3);
    },
  );
});

test("neutralInk has a contrast above 4:1 on white and on near black", () => {
  expect(contrast(neutralInk, "#ffffff")).toBeGreaterThan(4);
  expect(contrast(neutralInk, "#111111")).toBeGreaterThan(4);
});
