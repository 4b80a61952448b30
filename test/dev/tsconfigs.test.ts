import { dirname, join, relative, resolve } from "node:path";
import { parseTsconfig } from "get-tsconfig";
import { expect, it } from "vitest";
import { root } from "../../dev/places.ts";

// A stray node_modules above the checkout would receive the packages of every `npm install` in a new folder beside it.
it.each(["tsconfig.json", "tsconfig.build.json", "src/lab/client/tsconfig.json"])(
  "%s keeps the compiler's cache inside the checkout",
  (name) => {
    const file = join(root, name);
    const cache = resolve(dirname(file), parseTsconfig(file).compilerOptions!.tsBuildInfoFile!);
    expect(relative(root, cache)).toMatch(/^(?:node_modules|dist)\b/);
  },
);
