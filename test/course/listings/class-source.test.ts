import { expect, test } from "vitest";
import { ClassSource, type ProcessClass } from "../../../src/course/listings/class-source.ts";
import { Process, protocolOf, type Protocol, type ProtocolTypes } from "../../../src/protocols/core/index.ts";

/** Vitest's compiler is kept out of it, so that the text is exactly this. */
// oxlint-disable-next-line typescript/no-implied-eval, no-new-func
const classOf = (text: string) => new Function("Process", `return ${text}`)(Process) as ProcessClass;

const source = new ClassSource(
  classOf(`class Counter extends Process {
    static durable = ["count"];
    count = 0;
    get limit() { return 10; }
    onAdd({ amounts }) {
   A: if (amounts.length === 0) return;
      // B: a comment has no letter
      for (const amount of amounts) {
     C: this.count += amount;
      }
      if (this.count > this.limit) {
        this.decide([
          "D: nor has a string",
          this.count
        ]);
      } else {
        this.save();
      }
    }
  }`),
);
const { lines } = source.methods[0]!;

const afterAdding = (Class: ProcessClass, amounts: number[]) => {
  const protocol = protocolOf(Class, 1) as unknown as Protocol<ProtocolTypes>;
  return protocol.step(
    protocol.initial(0),
    { kind: "request", request: { kind: "add", amounts } },
    { self: 0, now: 0 },
  );
};

test("lists the statements of each method, one on a line", () => {
  expect(source.methods.map(({ head }) => head)).toEqual(["onAdd({ amounts }) {"]);
  expect(lines.map(({ letter = " ", depth, text }) => `${letter}${"  ".repeat(depth)}${text}`)).toEqual([
    "A  if (amounts.length === 0) return;",
    "   for (const amount of amounts) {",
    "C    this.count += amount;",
    "   }",
    "   if (this.count > this.limit) {",
    '     this.decide(["D: nor has a string", this.count]);',
    "   } else {",
    "     this.save();",
    "   }",
  ]);
});

test("closes the gap that a removed cast leaves, but none in a string", () => {
  const { methods } = new ClassSource(
    classOf(`class Caster extends Process {
      onCast({ value }) { this.decide([value , "it's (so )", '\\' ,', value ] ); }
    }`),
  );
  expect(methods[0]!.lines[0]!.text).toBe(`this.decide([value, "it's (so )", '\\' ,', value]);`);
});

test("a copy without a line behaves as if it were deleted, and keeps the static fields", () => {
  expect(afterAdding(source.Class, [3]).effects).toEqual([{ kind: "persist", value: { count: 3 } }]);
  expect(afterAdding(source.copy({ without: lines[2] }), [3]).effects).toEqual([
    { kind: "persist", value: { count: 0 } },
  ]);
});

test("a copy reports the lines that it reaches, up to the one that returns", () => {
  const reached = (amounts: number[], without = -1) => {
    const seen: number[] = [];
    afterAdding(source.copy({ without: lines[without], onLine: (_, line) => seen.push(line) }), amounts);
    return seen;
  };
  expect(reached([])).toEqual([0]);
  expect(reached([5, 6])).toEqual([0, 1, 2, 2, 4, 5]);
  expect(reached([5, 6], 1)).toEqual([0, 1, 4, 7]);
});

test.each(["isAbove", "(0, core_1.isAbove)"])("a copy finds the library's %s", (name) => {
  const compared = new ClassSource(
    classOf(`class extends Process { onAdd() { this.decide(${name}({ round: 1, node: 0 }, null)); } }`),
  );
  expect(afterAdding(compared.copy({}), []).effects).toEqual([{ kind: "decide", decision: true }]);
  expect(compared.methods[0]!.lines[0]!.text).toBe("this.decide(isAbove({ round: 1, node: 0 }, null));");
});

test("refuses anything but a class", () => {
  expect(() => new ClassSource(classOf("function () {}"))).toThrow(
    "A listing must be a class that extends Process.",
  );
});
