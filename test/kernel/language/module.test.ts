import { expect, it } from "vitest";
import { defaultOptions } from "../../../src/kernel/language/compile.ts";
import { compileModule } from "../../../src/kernel/language/module.ts";

function formatOf(source: string): string | undefined {
  return compileModule({
    source,
    lang: "ts",
    language: defaultOptions,
    isModule: false,
    isRequired: false,
    isCommonJs: () => false,
    isNodeStyle: false,
    isType: () => false,
  })?.format;
}

it.each([
  ["module", "export const ward: string = 'A';"],
  ["module", "/** A name. */\nconst ward = `A`;\nexport { ward };"],
  ["module", "const path = '/*';\nexport { path };"],
  ["commonjs", "const ward: string = 'A';"],
  ["commonjs", "const text = `\nexport const ward = 1;\n`;"],
  ["commonjs", "/*\nexport const ward = 1;\n*/\nconst text = 1;"],
  ["commonjs", "const text = 'a \\\nexport const ward = 1;';"],
  ["commonjs", "const ward = 1;\nexport = ward;"],
])("compileModule detects the format %s, ignoring strings and comments: %j", (format, source) => {
  expect(formatOf(source)).toBe(format);
});
