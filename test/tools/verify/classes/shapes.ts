/** Random types of data, each with the JavaScript that creates, reads and updates a value of that type. */
import type { Random } from "../../../../src/protocols/core/index.ts";

/** What a class may use beyond plain data. */
export const features = [
  "order",
  "undefined",
  "odd number",
  "subclass",
  "helper",
  "constant",
  "alias",
  "hidden",
  "static",
  "arrow",
  "active constructor",
  "payload",
] as const;
export type Feature = (typeof features)[number];

/** A class with no other features than these is *plain*, and must get a verdict. The checker may refuse the rest. */
export const ordinary: readonly Feature[] = ["order", "helper"];

/** The declarations that the shapes use. */
export const declarations: Partial<Record<Feature, string>> = {
  subclass: "class Tally extends Map { has(key) { return key === 0 || super.has(key); } }",
  helper: "class Box { constructor(inner) { this.inner = inner; } open() { return this.inner; } }",
  constant: 'const IDLE = { name: "idle" }, BUSY = { name: "working" };',
};

/** The expressions that are available at some point of a class. */
export interface Scope {
  /** A small natural number. */
  number(): string;
  /** A value of this shape, which may be an existing one. */
  value(shape: Shape): string;
}

/** A `place` is an expression that can be assigned to. */
export interface Shape {
  readonly isJson: boolean;
  create(scope: Scope): string;
  /** An expression for a natural number that depends on the value. */
  read(place: string, scope: Scope): string;
  /** A statement. */
  update(place: string, scope: Scope): string;
  /** An expression for an array of natural numbers, if the value is a collection. */
  list?(place: string, scope: Scope): string;
}

export class Shapes {
  readonly #random: Random;
  readonly #features: readonly Feature[];
  #variables = 0;

  constructor(random: Random, enabled: readonly Feature[]) {
    this.#random = random;
    this.#features = enabled;
  }

  /** Whether to use this feature here. */
  uses(feature: Feature, probability = 0.5): boolean {
    return this.#features.includes(feature) && this.#random.chance(probability);
  }

  /** Draws a shape, reusing `earlier` ones as parts. JSON allows `undefined` only in a property. */
  draw(depth: number, earlier: readonly Shape[], isProperty = true): Shape {
    const random = this.#random;
    const part = (isProperty: boolean) => this.draw(depth - 1, earlier, isProperty);
    if (earlier.length > 0 && this.uses("alias", 0.6)) return random.pick(earlier);
    if (this.uses("constant", 0.3)) return this.#constant();
    if (this.uses("odd number", 0.3)) return this.#oddNumber();
    if (this.uses("order", 0.4))
      return depth > 0 && random.chance(0.5) ? this.#map(part(false), "Map") : this.#set();
    if (depth === 0) return random.pick([this.#number(), this.#string(), this.#set()]);
    if (this.uses("helper", 0.3)) return this.#box(part(true));
    if (this.uses("subclass", 0.3)) return this.#map(part(false), "Tally");
    return random.pick([
      () => this.draw(0, []),
      () => this.#set(),
      () => this.#map(part(false), "Map"),
      () => this.#array(part(false)),
      () => this.#record(part(true), part(true)),
      () => this.#dictionary(part(false)),
      () => this.#optional(this.draw(depth, earlier, false), isProperty),
    ])();
  }

  #oneOf(...options: string[]): string {
    return this.#random.pick(options);
  }

  #number(): Shape {
    return {
      isJson: true,
      create: (s) => s.number(),
      read: (p) => p,
      update: (p, s) =>
        this.#oneOf(
          `${p}++;`,
          `${p} = (${p} * 3 + ${s.number()}) % 11;`,
          `${p} = Math.max(${p}, ${s.number()});`,
        ),
    };
  }

  #string(): Shape {
    return {
      isJson: true,
      create: (s) => `["", "a", "10", "9"][${s.number()} % 4]`,
      read: (p) => this.#oneOf(`${p}.length`, `Number(${p} < "5")`),
      update: (p, s) => this.#oneOf(`${p} += ${s.number()};`, `${p} = ${p}.slice(1);`),
    };
  }

  #oddNumber(): Shape {
    const create = () => this.#oneOf("0", "1", "-0", "-0", "NaN", "Infinity");
    return {
      isJson: true,
      create,
      read: (p) => this.#oneOf(`Number(1 / ${p} > 0)`, `Number(${p} > 0)`),
      update: (p) => this.#oneOf(`${p} = -${p};`, `${p} *= ${create()};`),
    };
  }

  #constant(): Shape {
    const create = () => this.#oneOf("IDLE", "BUSY", '{ name: "idle" }');
    return {
      isJson: true,
      create,
      read: (p) => this.#oneOf(`Number(${p} === IDLE)`, `Number(${p} !== BUSY)`, `${p}.name.length`),
      update: (p) => this.#oneOf(`${p} = ${create()};`, `${p} = { ...${p} };`, `${p}.name += "!";`),
    };
  }

  #box(inner: Shape): Shape {
    return {
      isJson: false,
      create: (s) => `new Box(${s.value(inner)})`,
      read: (p, s) => inner.read(`${p}.${this.#oneOf("open()", "inner")}`, s),
      update: (p, s) => inner.update(`${p}.inner`, s),
    };
  }

  #record(a: Shape, b: Shape): Shape {
    return {
      isJson: a.isJson && b.isJson,
      create: (s) => `{ ${this.#random.shuffle([`a: ${s.value(a)}`, `b: ${s.value(b)}`]).join(", ")} }`,
      read: (p, s) => {
        if (this.uses("undefined")) return `Object.keys(${p}).length`;
        if (this.uses("order", 0.2)) return `Number(Object.keys(${p})[0] === "a")`;
        return `(${a.read(`${p}.a`, s)} + 2 * ${b.read(`${p}.b`, s)})`;
      },
      update: (p, s) =>
        this.#oneOf(a.update(`${p}.a`, s), b.update(`${p}.b`, s), `${p} = { ...${p}, a: ${s.value(a)} };`),
    };
  }

  #optional(inner: Shape, isProperty: boolean): Shape {
    const absent = () =>
      isProperty || this.uses("undefined", 0.8) ? this.#oneOf("null", "undefined") : "null";
    return {
      isJson: inner.isJson,
      create: (s) => (this.#random.chance(0.6) ? absent() : s.value(inner)),
      read: (p, s) => `(${p} === undefined ? 0 : ${p} === null ? 1 : 2 + ${inner.read(p, s)})`,
      update: (p, s) => {
        if (this.#random.chance(0.6)) return `{ ${p} ??= ${inner.create(s)}; ${inner.update(p, s)} }`;
        const canDelete = isProperty && /\.\w+$/.test(p);
        return canDelete && this.#random.chance(0.5) ? `delete ${p};` : `${p} = ${absent()};`;
      },
    };
  }

  /** Adds the reads of a collection, which show its order only if it is an array or the class may depend on order. */
  #collection(shape: Omit<Shape, "read">, isOrdered: boolean, lookUp: Shape["read"]): Shape {
    const list = (p: string, s: Scope) =>
      shape.list!(p, s) + (isOrdered || this.uses("order", 0.8) ? "" : ".sort((x, y) => x - y)");
    const read = (p: string, s: Scope) =>
      this.#oneOf(
        lookUp(p, s),
        `(${list(p, s)}[0] ?? 7)`,
        `${list(p, s)}.reduce((sum, x) => (sum * 3 + x + 1) % 23, 0)`,
        `${shape.list!(p, s)}.reduce((sum, x) => sum + x + 1, 0)`,
      );
    return { ...shape, list, read };
  }

  #array(inner: Shape): Shape {
    const update = (p: string, s: Scope) =>
      this.#oneOf(
        `${p}.push(${s.value(inner)});`,
        `${p} = [${s.value(inner)}, ...${p}];`,
        `${p}.${this.#oneOf("shift()", "pop()", "reverse()", "length = 0")};`,
        `if (${p}.length > 0) ${inner.update(`${p}[0]`, s)}`,
        this.uses("undefined") ? `${p}.length++;` : `${p}.push(${s.value(inner)});`,
      );
    return this.#collection(
      {
        isJson: inner.isJson,
        create: (s) => `[${this.#some(() => s.value(inner))}]`,
        list: (p, s) => `${p}.map((e) => ${inner.read("e", s)})`,
        update,
      },
      true,
      (p) => `${p}.length`,
    );
  }

  #set(): Shape {
    const key = this.#keys();
    const update = (p: string, s: Scope) =>
      this.uses("order", 0.3)
        ? `${p}.delete(${p}.values().next().value);`
        : this.#oneOf(
            `${p}.add(${key(s)});`,
            `${p}.add(${key(s)}).add(${key(s)});`,
            `${p} = new Set([${key(s)}, ...${p}]);`,
            `{ const key = ${key(s)}; ${p}.delete(key); ${p}.add(key); }`,
            `${p}.${this.#oneOf(`delete(${key(s)})`, "clear()")};`,
          );
    return this.#collection(
      {
        isJson: false,
        create: (s) => `new Set([${this.#some(() => key(s))}])`,
        list: (p) => `[...${p}].map((key) => parseInt(key, 36))`,
        update,
      },
      false,
      (p, s) => this.#oneOf(`${p}.size`, `Number(${p}.has(${key(s)}))`),
    );
  }

  #map(inner: Shape, name: string): Shape {
    const key = this.#keys();
    const update = (p: string, s: Scope) => {
      if (this.uses("order", 0.3)) return `${p}.delete(${p}.keys().next().value);`;
      const [k, v] = [`k${this.#variables}`, `v${this.#variables++}`];
      const edit = `let ${v} = ${p}.get(${k}) ?? ${s.value(inner)}; ${inner.update(v, s)}`;
      return this.#oneOf(
        `${p}.set(${key(s)}, ${s.value(inner)});`,
        `{ const ${k} = ${key(s)}; ${edit} ${p}.set(${k}, ${v}); }`,
        `{ const ${k} = ${key(s)}; ${edit} ${p}.delete(${k}); ${p}.set(${k}, ${v}); }`,
        `${p}.${this.#oneOf(`delete(${key(s)})`, "clear()")};`,
      );
    };
    return this.#collection(
      {
        isJson: false,
        create: (s) => `new ${name}([${this.#some(() => `[${key(s)}, ${s.value(inner)}]`)}])`,
        list: (p, s) => `[...${p}].map(([key, e]) => parseInt(key, 36) + ${inner.read("e", s)})`,
        update,
      },
      false,
      (p, s) => this.#oneOf(`${p}.size`, `Number(${p}.has(${key(s)}))`),
    );
  }

  #dictionary(inner: Shape): Shape {
    const key = this.#keys();
    const update = (p: string, s: Scope) => {
      const k = `k${this.#variables++}`;
      return this.#oneOf(
        `${p}[${key(s)}] = ${s.value(inner)};`,
        `{ const ${k} = ${key(s)}; ${p}[${k}] ??= ${s.value(inner)}; ${inner.update(`${p}[${k}]`, s)} }`,
        `delete ${p}[${key(s)}];`,
      );
    };
    return this.#collection(
      {
        isJson: inner.isJson,
        create: (s) => `{ ${this.#some(() => `[${key(s)}]: ${s.value(inner)}`)} }`,
        list: (p, s) => `Object.entries(${p}).map(([key, e]) => parseInt(key, 36) + ${inner.read("e", s)})`,
        update,
      },
      false,
      (p, s) => `Number(${key(s)} in ${p})`,
    );
  }

  /** The keys of one collection are numbers, letters, or a mixture in which 1 and "1" differ. */
  #keys(): (scope: Scope) => string {
    const keys = this.#oneOf("", "", '"cadb"', '[10, "1", 9, 1]');
    return (s) => (keys === "" ? s.number() : `${keys}[${s.number()} % 4]`);
  }

  #some(item: () => string): string {
    return Array.from({ length: this.#random.pick([0, 0, 1, 2]) }, item).join(", ");
  }
}
