/** Searches the messages, states and disks of a solution, whose layout the judge does not know. */
import type { SheetBallot } from "../../protocols/core/index.ts";
import { isRecord } from "../../text/index.ts";
import { isBallot } from "../../figures/index.ts";
import { quote } from "../../tools/projects/index.ts";
import { oneLine } from "../core/sentences.ts";

export interface Part {
  readonly data: unknown;
  /** The name of the field that holds it, or its index. */
  readonly key: string;
  readonly parent: Part | null;
}

/** The data itself, followed by everything that is nested in it. */
export function partsOf(data: unknown): readonly Part[] {
  const parts: Part[] = [{ data, key: "", parent: null }];
  for (const parent of parts)
    if (typeof parent.data === "object" && parent.data !== null)
      for (const [key, child] of Object.entries(parent.data)) parts.push({ data: child, key, parent });
  return parts;
}

export const fieldOf = (data: unknown, name: string): unknown => (isRecord(data) ? data[name] : undefined);

export const isSheetBallot = (data: unknown): data is SheetBallot =>
  Number.isFinite(data) ||
  (isBallot(data) && Object.keys(data).length === 2 && Number.isFinite(data.round + data.node));

/** A value as it appears in sentences and on sheets. */
export const label = (value: unknown): string => oneLine(quote(value));
