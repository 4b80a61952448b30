/** Generates the source of a small class from a seed. Each statement has a line of its own, so that it is easy to delete. */
import { createRandom, type Random } from "../../../../src/protocols/core/index.ts";
import { declarations, features, Shapes, type Feature, type Scope, type Shape } from "./shapes.ts";

export interface Program {
  /** Declares the class `Node`, given `Process` and `choose`. It handles the requests `go` and `poke`, and has a number `mark`. */
  readonly source: string;
  readonly features: readonly Feature[];
}

/** A piece of a node's state. */
interface Slot {
  readonly place: string;
  readonly shape: Shape;
}

/** What a method may use. It triggers only kinds that come later than its own, so that every run ends. */
interface Context {
  readonly slots: readonly Slot[];
  readonly numbers: readonly string[];
  readonly triggers?: readonly string[];
  readonly calls?: readonly string[];
}

const indented = (lines: readonly string[]) => lines.map((line) => `  ${line}`);
const block = (head: string, lines: readonly string[], end = "}") => [`${head} {`, ...indented(lines), end];

export function generate(seed: number): Program {
  const random = createRandom(seed, "class");
  const enabled = random.chance(0.55) ? [] : random.shuffle(features).slice(0, random.pick([1, 1, 2, 3]));
  // Collections are sorted in a checker's states, which makes their order the likeliest cause of a wrong verdict.
  if (enabled.length > 0 && !enabled.includes("order") && random.chance(0.25)) enabled[0] = "order";
  return { source: new Writer(random, enabled).source(), features: enabled };
}

class Writer {
  readonly #random: Random;
  readonly #shapes: Shapes;
  readonly #module: string[];
  readonly #base: string[] = ["mark = 0;"];
  readonly #members: string[] = [];
  readonly #atStart: string[] = [];
  readonly #durable: string[] = [];
  readonly #slots: Slot[] = [];
  /** The slots that the base class declares. */
  readonly #inherited: Slot[] = [];
  /** The shape of the `data` in a message, or of the whole message if it `isBare`. */
  readonly #payloads = new Map<string, { shape: Shape; isBare: boolean }>();

  constructor(random: Random, enabled: readonly Feature[]) {
    this.#random = random;
    this.#shapes = new Shapes(random, enabled);
    this.#module = enabled.flatMap((feature) => declarations[feature] ?? []);
  }

  source(): string {
    const random = this.#random;
    const fewest = this.#shapes.uses("alias", 1) ? 2 : 1;
    for (let count = random.integer(fewest, 3); count > 0; count--) this.#declare(`f${count}`);
    for (const kind of ["ping", "pong"]) this.#choosePayload(kind);
    if (random.chance(0.3)) this.#durable.push("mark");
    if (this.#durable.length > 0) {
      random.pick([this.#base, this.#members]).push(`static durable = ${JSON.stringify(this.#durable)};`);
    }
    this.#writeStart();
    const { numbers, calls } = this.#writeUtilities();
    for (const kind of ["go", "poke", "tick", "ping", "pong"]) this.#writeHandler(kind, numbers, calls);
    const classes = random.chance(0.3)
      ? [block("class Base extends Process", this.#base), block("class Node extends Base", this.#members)]
      : [block("class Node extends Process", [...this.#base, ...this.#members])];
    return [...this.#module, ...classes.flat()].join("\n");
  }

  #scope({ slots, numbers }: Context): Scope {
    const random = this.#random;
    const scope: Scope = {
      number: () => {
        if (slots.length > 0 && random.chance(0.1)) return `(${this.#read({ slots, numbers })} % 4)`;
        return numbers.length > 0 && random.chance(0.6) ? random.pick(numbers) : `${random.integer(0, 3)}`;
      },
      value: (shape) => {
        const same = slots.filter((slot) => slot.shape === shape);
        return same.length > 0 && this.#shapes.uses("alias", 0.7)
          ? random.pick(same).place
          : shape.create(scope);
      },
    };
    return scope;
  }

  #read({ slots, numbers }: Context, { shape, place } = this.#random.pick(slots)): string {
    return shape.read(place, this.#scope({ slots: [], numbers }));
  }

  #declare(name: string): void {
    const [random, shapes] = [this.#random, this.#shapes];
    const shape = shapes.draw(
      random.integer(1, 2),
      this.#slots.map((slot) => slot.shape),
    );
    const initial = this.#scope({ slots: this.#inherited, numbers: ["this.id"] }).value(shape);
    const add = (place: string, ...members: string[]) => {
      this.#slots.push({ place, shape });
      this.#members.push(...members);
    };
    const accessors = (get: string, set: string) => [
      `get ${name}() { return ${get}; }`,
      `set ${name}(value) { ${set}; }`,
    ];
    if (shapes.uses("static")) {
      const declaration = `${name} = ${shape.create(this.#scope({ slots: [], numbers: [] }))};`;
      if (random.chance(0.5)) return add(`Node.${name}`, `static ${declaration}`);
      this.#module.push(`let ${declaration}`);
      return add(name);
    }
    if (shapes.uses("hidden")) {
      return random.pick([
        () => add(`this.#${name}`, `#${name} = ${initial};`),
        () => add(`this[Symbol.for("${name}")]`, `[Symbol.for("${name}")] = ${initial};`),
        () => add(`this.${name}().value`, `${name} = ((cell) => () => cell)({ value: ${initial} });`),
        () => {
          this.#module.push(`const ${name} = new WeakMap();`);
          const get = `(${name}.has(this) ? ${name} : ${name}.set(this, ${initial})).get(this)`;
          add(`this.${name}`, ...accessors(get, `${name}.set(this, value)`));
        },
      ])();
    }
    const style = random.pick(["field", "field", "field", "accessor", "onStart"]);
    const field = style === "accessor" ? `_${name}` : name;
    const isDurable = random.chance(0.4);
    if (isDurable) this.#durable.push(field);
    add(`this.${name}`);
    if (style === "onStart") {
      if (isDurable || random.chance(0.5)) this.#members.push(`${name};`);
      this.#atStart.push(`this.${name} ${random.pick(["??=", "??=", "="])} ${initial};`);
      return;
    }
    this.#base.push(`${field} = ${initial};`);
    if (style === "accessor") this.#base.push(...accessors(`this.${field}`, `this.${field} = value`));
    this.#inherited.push(this.#slots.at(-1)!);
  }

  #choosePayload(kind: string): void {
    const isOdd = this.#shapes.uses("payload");
    const shapes = this.#slots.map(({ shape }) => shape).filter(({ isJson }) => isJson || isOdd);
    const isBare = isOdd && this.#random.chance(0.5);
    if (shapes.length > 0) this.#payloads.set(kind, { shape: this.#random.pick(shapes), isBare });
  }

  #writeStart(): void {
    const triggers = ["tick", "pong"];
    if (this.#shapes.uses("active constructor", 1)) {
      const context = { slots: this.#inherited, numbers: ["this.id"], triggers };
      const body = [
        this.#trigger(context),
        ...(this.#inherited.length > 0 ? this.#statements(context, 0, 1) : []),
      ];
      this.#members.push(...block("constructor(...all)", ["super(...all);", ...body]));
    }
    const context = { slots: this.#slots, numbers: ["this.id"], triggers };
    const body = [...this.#atStart, ...this.#statements(context, 0, this.#random.pick([0, 0, 2]))];
    if (body.length > 0) this.#members.push(...block("onStart()", body));
  }

  /** Writes getters, methods and static members for the handlers to use. */
  #writeUtilities(): { numbers: string[]; calls: string[] } {
    const random = this.#random;
    const context = { slots: this.#slots, numbers: ["x", "this.id"] };
    const [numbers, calls] = [["this.id"], [] as string[]];
    if (random.chance(0.3)) {
      const name = random.pick(["level", "#level"]);
      this.#members.push(`get ${name}() { return ${this.#read({ ...context, numbers: [] })} % 4; }`);
      numbers.push(`this.${name}`);
    }
    if (random.chance(0.2)) {
      this.#members.push("static quorum = (n) => Math.floor(n / 2) + 1;");
      numbers.push("Node.quorum(this.n)");
    }
    if (this.#shapes.uses("arrow", 0.8)) {
      this.#members.push(...block("act = (x) =>", this.#statements(context, 1, 2), "};"));
      calls.push("this.act");
    } else if (random.chance(0.3)) {
      const name = random.pick(["act", "#act"]);
      this.#members.push(...block(`${name}(x)`, this.#statements(context, 1, 2)));
      calls.push(`this.${name}`);
    }
    if (this.#inherited.length > 0 && random.chance(0.3)) {
      this.#base.push(...block("note(x)", this.#statements({ ...context, slots: this.#inherited }, 1, 2)));
      calls.push("this.note");
    }
    return { numbers, calls };
  }

  #writeHandler(kind: string, common: readonly string[], calls: readonly string[]): void {
    const random = this.#random;
    const payload = this.#payloads.get(kind);
    const isMessage = kind === "ping" || kind === "pong";
    const numbers = [...common];
    if (kind !== "tick" && !payload?.isBare) numbers.push("m.v", "m.v", "m.v");
    const body: string[] = [];
    if (isMessage) numbers.push("from", "from");
    if (isMessage && !payload?.isBare) numbers.push("(m.list[0] ?? 0)");
    if (isMessage && !payload?.isBare) {
      if (this.#shapes.uses("undefined")) body.push("this.decide({ extra: 3, ...m }.extra ?? null);");
      if (this.#shapes.uses("alias")) body.push("{ m.list.push(1); this.decide((m.again ?? []).length); }");
    }
    if (payload) {
      const data = { shape: payload.shape, place: payload.isBare ? "m" : "m.data" };
      body.push(`const got = ${this.#read({ slots: [data], numbers: [] })} % 4;`);
      numbers.push("got", "got");
      const { place } = this.#slots.find(({ shape }) => shape === payload.shape)!;
      if (random.chance(0.3)) body.push(`${place} = ${data.place};`);
    }
    if (random.chance(0.1)) {
      body.push(`const chosen = choose(this, [${random.integer(0, 1)}, ${random.integer(2, 3)}]);`);
      numbers.push("chosen", "chosen", "chosen");
    }
    const triggers =
      kind === "pong" ? [] : kind === "go" || kind === "poke" ? ["ping", "tick", "pong"] : ["pong"];
    const context = { slots: this.#slots, numbers, triggers, calls };
    body.push(...this.#statements(context, 1, 4));
    if (this.#durable.length > 0 && random.chance(0.5)) body.push("this.save();");
    if (random.chance(0.6))
      body.splice(random.pick([body.length, body.length - 1]), 0, this.#report(context));
    const name = `on${kind[0]!.toUpperCase()}${kind.slice(1)}`;
    const isArrow = this.#shapes.uses("arrow", 0.1);
    this.#members.push(
      ...block(isArrow ? `${name} = (m, from) =>` : `${name}(m, from)`, body, isArrow ? "};" : "}"),
    );
  }

  #statements(context: Context, min: number, max: number): string[] {
    const random = this.#random;
    const scope = this.#scope(context);
    const statement = (): string => {
      const { place, shape } = random.pick(context.slots);
      if (random.chance(0.2))
        return `if (${this.#read(context)} % 3 === ${scope.number()} % 3) ${statement()}`;
      if (context.triggers?.length && random.chance(0.25)) return this.#trigger(context);
      if (context.calls?.length && random.chance(0.25))
        return `${random.pick(context.calls)}(${scope.number()});`;
      if (random.chance(0.1)) return this.#report(context);
      if (random.chance(0.03)) return 'this.cancelTimer("tick");';
      if (this.#durable.length > 0 && random.chance(0.05)) return "this.save();";
      if (random.chance(0.1) || this.#shapes.uses("alias", 0.3)) return `${place} = ${scope.value(shape)};`;
      return shape.update(place, scope);
    };
    return Array.from({ length: random.integer(min, max) }, statement);
  }

  /** A statement that sends a message or sets a timer. */
  #trigger(context: Context): string {
    const random = this.#random;
    const kind = random.pick(context.triggers!);
    if (kind === "tick") return 'this.setTimer("tick", { min: 1000, max: 2000 });';
    const scope = this.#scope(context);
    const payload = this.#payloads.get(kind);
    const slot = context.slots.find(({ shape }) => shape === payload?.shape);
    const data = payload && (slot && random.chance(0.8) ? slot.place : scope.value(payload.shape));
    const fields = [
      `v: ${scope.number()}`,
      `list: ${this.#list(context)}`,
      ...(data ? [`data: ${data}`] : []),
    ];
    if (this.#shapes.uses("payload", 0.2)) fields.push('kind: "tick"');
    if (this.#shapes.uses("undefined")) fields.push(`extra: [undefined, 1][${scope.number()} % 2]`);
    let record = `{ ${fields.join(", ")} }`;
    if (this.#shapes.uses("alias")) record = `((all) => ({ ...all, again: all.list }))(${record})`;
    const message = `"${kind}", ${payload?.isBare ? data : record}`;
    if (this.#shapes.uses("order", 0.2)) {
      return `for (const to of ${this.#list(context)}.slice(0, 2)) this.send(to % this.n, ${message});`;
    }
    return random.chance(0.25)
      ? `this.broadcast(${message});`
      : `this.send(${scope.number()} % this.n, ${message});`;
  }

  #list({ slots, numbers }: Context): string {
    const collections = slots.filter(({ shape }) => shape.list);
    if (collections.length === 0) return "[]";
    const { shape, place } = this.#random.pick(collections);
    return shape.list!(place, this.#scope({ slots: [], numbers }));
  }

  /** A statement that exposes the state to the model's property, both in a decision and in `mark`. */
  #report(context: Context): string {
    const random = this.#random;
    const { place, shape } = random.pick(context.slots);
    const decisions = [
      this.#read(context),
      `[${context.slots.map((slot) => this.#read(context, slot)).join(", ")}]`,
      `[this.id, ...${this.#list(context)}]`,
      ...(shape.isJson || this.#shapes.uses("payload") ? [`{ value: ${place} }`] : []),
    ];
    return `{ this.decide(${random.pick(decisions)}); this.mark = ${this.#read(context)}; }`;
  }
}
