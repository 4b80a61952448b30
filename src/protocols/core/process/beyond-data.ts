import { fieldOf, isObject } from "../data/index.ts";
import type { Fields } from "./notes.ts";

/**
 * What a copy of an instance's fields loses: it lists the objects that are constants or occur twice, and the `undefined` fields of
 * records. Instances that agree in this and in their state behave alike, unless they have hidden state.
 *
 * @param copy the fields of another instance that has taken the same step, with which these share only constants.
 * @param constants numbers those that have been found so far.
 */
export function beyondData(fields: Fields, copy: Fields, constants: Map<object, number>): string {
  const numbers = new Map<object, number>();
  let [count, sharing] = [0, ""];
  const visit = (part: unknown, other: unknown): void => {
    count++;
    if (part === undefined) sharing += ` ${count}`;
    if (!isObject(part)) return;
    if (part === other && !constants.has(part)) constants.set(part, -1 - constants.size);
    const known = constants.get(part) ?? numbers.get(part);
    if (known !== undefined) return void (sharing += ` ${count}=${known}`);
    numbers.set(part, count);
    if (!isCollection(part))
      for (const key in part) visit(fieldOf(part, key), (other as Fields | null | undefined)?.[key]);
    else {
      const others = isCollection(other) ? other : undefined;
      for (const [key, value] of part.entries()) {
        visit(key, others?.has(key) === true ? key : undefined);
        if (value !== key) visit(value, others?.get?.(key));
      }
    }
  };
  visit(fields, copy);
  return sharing;
}

type Collection = Pick<Map<unknown, unknown>, "has" | "entries"> &
  Partial<Pick<Map<unknown, unknown>, "get">>;

/** By its tag, because the collection may come from another realm. */
const isCollection = (data: unknown): data is Collection =>
  isObject(data) &&
  data.constructor !== Object &&
  ["Set", "Map"].includes(Reflect.get(data, Symbol.toStringTag) as string);
