import { classOf } from "../data/index.ts";

interface HelperClass {
  readonly name: string;
  readonly prototype: object;
}

/** By the names of the node's class and the helper's. A fresh copy of a module gets states whose helpers it has not made yet. */
const ofEarlierCopies = new Map<string, object>();

/** The classes of the objects in a node's fields. A state has only their names. */
export class Helpers {
  readonly #owner: string;
  readonly #own: Map<string, object>;
  readonly #borrowed = new Set<object>();

  /** @param owner the name of the node's class. */
  constructor(owner: string, listed: readonly HelperClass[] = []) {
    this.#owner = owner;
    this.#own = new Map(listed.map(({ name, prototype }) => [name, prototype]));
  }

  /** Remembers the class of an instance, and returns its name. */
  register(instance: object): string {
    const [name, prototype] = [classOf(instance)!, Object.getPrototypeOf(instance) as object];
    if (this.#own.get(name) === prototype || this.#borrowed.has(prototype)) return name;
    if (this.#own.has(name))
      throw new TypeError(
        `The fields hold instances of two classes that are both called ${name}. Rename one of them.`,
      );
    this.#own.set(name, prototype);
    ofEarlierCopies.set(`${this.#owner} ${name}`, prototype);
    return name;
  }

  prototypeOf(name: string): object {
    const own = this.#own.get(name);
    if (own !== undefined) return own;
    const earlier = ofEarlierCopies.get(`${this.#owner} ${name}`);
    if (earlier === undefined) {
      throw new TypeError(
        `A stored field holds an instance of ${name}, a class that this process has not seen yet. List it, as in: static helpers = [${name}]`,
      );
    }
    this.#borrowed.add(earlier);
    return earlier;
  }
}
