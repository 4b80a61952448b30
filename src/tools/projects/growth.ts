/** Names the fields that make a server's storage grow. */
import { formatCount, formatList, isRecord, truncate } from "../../text/index.ts";

interface Storage {
  readonly state: unknown;
  readonly disk: unknown;
}

/** A field is named if it accounts for this share of all growth. */
const minShare = 0.15;
/** An object with more keys than this is taken for a collection, whose entries are not worth naming. */
const maxFields = 30;

const bytesOf = (data: unknown): number => JSON.stringify(data)?.length ?? 0;

const hasFields = (data: unknown): data is Readonly<Record<string, unknown>> =>
  isRecord(data) &&
  !Array.isArray(data) &&
  Object.keys(data).length <= maxFields &&
  Object.keys(data).every((key) => /^[a-z_$][\w$]*$/i.test(key));

/** The innermost fields that have grown by at least this many bytes, each with its size. */
function grownFields(
  before: unknown,
  after: unknown,
  bytes: number,
  path: readonly string[],
): readonly string[] {
  if (bytesOf(after) - bytesOf(before) < bytes) return [];
  const inner = Object.entries(hasFields(after) ? after : {}).flatMap(([key, field]) =>
    grownFields(isRecord(before) ? before[key] : undefined, field, bytes, [...path, key]),
  );
  if (inner.length > 0) return inner;
  const [part, ...fields] = path;
  const name =
    fields.length === 0
      ? `the ${part}`
      : `\`${truncate(fields.join("."), 60)}\` ${part === "disk" ? "on the disk" : "in the state"}`;
  const entries =
    typeof after === "object" && after !== null
      ? `${formatCount(Object.keys(after).length, "entry", "entries")}, `
      : "";
  return [`${name} (${entries}${bytesOf(after)} bytes)`];
}

/** A sentence with its leading space. At least one of the two parts accounts for half of the growth. */
export function describeGrowth(before: Storage, after: Storage): string {
  const bytes = minShare * (bytesOf(after) - bytesOf(before));
  const fields = (["state", "disk"] as const).flatMap((part) =>
    grownFields(before[part], after[part], bytes, [part]),
  );
  return ` What grows is ${formatList(fields)}.`;
}
