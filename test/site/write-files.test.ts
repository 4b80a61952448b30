import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, vi } from "vitest";
import { writeFiles as writeSite } from "../../src/site/write-files.ts";
import { folderOfTest, writeFiles } from "../support/folders.ts";

it.each(['["index.h', "{}", '["../thesis.tex"]'])(
  "writeSite rewrites a damaged site-files.json with a warning: %s",
  async (list) => {
    const folder = writeFiles(folderOfTest(), { "site/site-files.json": list, "thesis.tex": "" });
    using warn = vi.spyOn(process.stderr, "write").mockReturnValue(true);
    await writeSite(join(folder, "site"), new Map([["index.html", ""]]));
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining("site-files.json is damaged"));
    expect(JSON.parse(readFileSync(join(folder, "site/site-files.json"), "utf8"))).toEqual(["index.html"]);
    expect(existsSync(join(folder, "thesis.tex"))).toBe(true);
  },
);
