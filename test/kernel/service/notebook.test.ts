import { beforeEach, describe, expect, it } from "vitest";
import { Notebook, type PlacedCell } from "../../../src/kernel/service/notebook.ts";
import { Project } from "../../../src/kernel/service/project.ts";

const project = new Project("/notebooks");
let notebook: Notebook;

beforeEach(() => {
  notebook = new Notebook(project, ["display"]);
});

function keep(source: string, id?: string): PlacedCell {
  const placed = notebook.place({ source, label: "In [1]", ...(id !== undefined && { id }) });
  notebook.keep(placed);
  return placed;
}

/** In front of a cell that uses no other. */
const nothing = 'import {  } from "./HUB"; ;';

/** The lines in front of a cell and after it. */
function framed(text: string): readonly string[] {
  return text.replaceAll(project.hub.name, "HUB").split("\n");
}

describe("the type checker's virtual file for a cell", () => {
  it("imports the names that the cell uses, and exports those that it declares", () => {
    keep("let count = 1; const limit = 2; class Unused {}");
    const { text } = keep("count += limit; function report() {}");
    expect(framed(text)).toEqual([
      'import { __cell1 } from "./HUB"; declare let count: typeof __cell1.count; import limit = __cell1.limit;;',
      "count += limit; function report() {}",
      ";export { report };",
    ]);
  });

  it("is a module even if there is nothing to import", () => {
    expect(framed(keep("1 + 1").text)).toEqual([nothing, "1 + 1"]);
  });

  it("imports each name from the cell that declared it last", () => {
    keep("const x = 1");
    keep("const y = x");
    keep("const x = 'two'");
    expect(keep("x; y").text).toContain("import x = __cell3.x; import y = __cell2.y;");
  });

  it("may shadow one of the kernel's built-in names", () => {
    expect(keep("display(1)").text).toContain("import display = __cell0.display;");
    expect(framed(keep("const display = 1; display").text)[0]).toBe(nothing);
  });
});

describe("Notebook's slots for virtual files", () => {
  it("are reused once nothing refers to their cell", () => {
    expect(keep("const x = 1").slot).toBe(1);
    expect(keep("const x = 2").slot).toBe(2);
    expect(keep("const x = 3").slot).toBe(1);
  });

  it("stay occupied while another cell refers to them", () => {
    keep("class A {}");
    keep("const a = new A()");
    keep("class A {}");
    expect(keep("const b = 1").slot).toBe(4);
    keep("const a = 1");
    expect(keep("const c = 1").slot).toBe(1);
  });

  it("are not taken by cells that declare nothing", () => {
    expect([keep("1").slot, keep("2").slot, keep("const x = 3").slot]).toEqual([1, 1, 1]);
  });

  it("keep a global augmentation until the same cell replaces it", () => {
    keep("declare global { var a: number }", "cell-1");
    expect(keep("const x = 1").slot).toBe(2);
    keep("declare global { var a: string }", "cell-1");
    expect([...notebook.cells.values()].map(({ text }) => text).join("\n")).not.toContain("number");
  });

  it("are distinct for two cells that are checked concurrently", () => {
    const one = notebook.place({ source: "const a = 1", label: "In [1]" });
    const other = notebook.place({ source: "const b = 1", label: "In [2]" });
    expect([notebook.keep(one).slot, notebook.keep(other).slot]).toEqual([1, 2]);
  });

  it("are all freed by clear()", () => {
    keep("const x = 1");
    notebook.clear();
    expect(notebook.cells.size).toBe(0);
    expect(framed(keep("x").text)[0]).toBe(nothing);
  });
});

it("Notebook.draft imports all names except those that the unfinished code declares", () => {
  keep("const a = 1; let b = 2; const c = 3");
  const [line] = framed(notebook.draft("const a = b; import { c } fro").text);
  expect(line).toContain("display");
  expect(line).toContain("declare let b");
  expect(line).not.toContain("import a =");
  expect(framed(notebook.draft("function c( {").text)[0]).not.toContain("import c =");
});
