import { javascript } from "@codemirror/lang-javascript";
import { ensureSyntaxTree } from "@codemirror/language";
import { EditorState } from "@codemirror/state";
import { expect, test } from "vitest";
import { importOptions } from "../../../src/lab/client/editor/auto-import.ts";

const importable = [
  { name: "broadcast", module: "core", isType: false },
  { name: "Ballot", module: "core", isType: true },
];

/** The options at the `¦` in a text. */
function optionsAt(marked: string) {
  const created = EditorState.create({
    doc: marked.replace("¦", ""),
    extensions: javascript({ typescript: true }),
  });
  // A new state parses for only 20 ms, which a busy machine can spend on nothing.
  ensureSyntaxTree(created, created.doc.length, 60_000);
  const { state } = created.update();
  return { state, options: importOptions(importable, state, marked.indexOf("¦")) };
}

test.each([
  ["a value in an expression", "const x = b¦", ["broadcast"]],
  ["a value after a spread", "const x = [...br¦]", ["broadcast"]],
  ["a type in an annotation", "function f(x: b¦) {}", ["Ballot"]],
  ["a name that only another function declares", "function f(broadcast) {}\nb¦", ["broadcast"]],
  ["nothing for a member", "x.b¦", []],
  ["nothing for a qualified type", "let x: core.B¦", []],
  ["nothing for a new name", "const b¦", []],
  ["nothing in a comment", "// b¦", []],
  ["nothing inside an import", 'import { b¦ as c } from "other";', []],
  ["no value that is imported already", 'import { broadcast } from "core";\nb¦', []],
  ["no type that is imported already", 'import { type Ballot } from "core";\nlet x: B¦', []],
  ["no type that the solution declares", "let x: B¦;\ninterface Ballot {}", []],
  ["no name that a parameter shadows", "function f(broadcast) { b¦ }", []],
])("importOptions offers %s", (_, marked, labels) => {
  expect(optionsAt(marked).options.map(({ label }) => label)).toEqual(labels);
});

const [value, type] = ["br¦", "let x: Ba¦"];

test.each([
  [value, "", 'import { broadcast } from "core";\n\n'],
  [
    type,
    '// Mine.\nimport { a } from "other";',
    '// Mine.\nimport type { Ballot } from "core";\nimport { a } from "other";',
  ],
  [value, 'import * as all from "core";', 'import { broadcast } from "core";\nimport * as all from "core";'],
  [value, "import {} from 'core';", "import { broadcast } from 'core';"],
  [value, 'import { a as b } from "core";', 'import { a as b, broadcast } from "core";'],
  [value, 'import {\n  a,\n} from "core";', 'import {\n  a,\n  broadcast,\n} from "core";'],
  [type, 'import { a } from "core";', 'import { a, type Ballot } from "core";'],
  [value, 'import type { A, B as C } from "core";', 'import { type A, type B as C, broadcast } from "core";'],
  [
    type,
    'import { a } from "core"; import type { A } from "core";',
    'import { a } from "core"; import type { A, Ballot } from "core";',
  ],
  [
    value,
    'import type { A } from "core"; import { a } from "core";',
    'import type { A } from "core"; import { a, broadcast } from "core";',
  ],
])("the option for %s adds its import to %j", (use, before, after) => {
  const { state, options } = optionsAt(`${before}\n${use}`);
  const changes = state.changes(options[0]?.otherChanges?.(state));
  expect(changes.apply(state.doc).toString()).toBe(`${after}\n${use.replace("¦", "")}`);
});
