import { dataKey, fieldOf, isObject } from "../data/index.ts";
import type { Fields } from "./fields.ts";

/** What a copy of an instance's fields loses. Instances that agree in this and in their state behave alike, unless they have hidden state. */
export interface BeyondData {
  /** Lists the objects that are constants or occur twice, and the `undefined` fields of records. */
  readonly sharing: string;
  /** Lists the keys of the collections as they were inserted. */
  readonly order: string;
}

/**
 * @param copy the fields of another instance that has taken the same step, with which these share only constants.
 * @param constants numbers those that have been found so far.
 */
export function beyondData(fields: Fields, copy: Fields, constants: Map<object, number>): BeyondData {
  const numbers = new Map<object, number>();
  let [count, sharing, order] = [0, "", ""];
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
        if (part.size > 1) order += ` ${count}:${dataKey(key)}`;
        visit(key, others?.has(key) === true ? key : undefined);
        if (value !== key) visit(value, others?.get?.(key));
      }
    }
  };
  visit(fields, copy);
  return { sharing, order };
}

type Collection = Pick<Map<unknown, unknown>, "size" | "has" | "entries"> &
  Partial<Pick<Map<unknown, unknown>, "get">>;

/** By its tag, because the collection may come from another realm. */
const isCollection = (data: unknown): data is Collection =>
  isObject(data) &&
  data.constructor !== Object &&
  ["Set", "Map"].includes(Reflect.get(data, Symbol.toStringTag) as string);
