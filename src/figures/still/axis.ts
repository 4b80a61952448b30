/** The axes of a still chart, which follow the subset of Plotly's layout that the course uses. */

export type Datum = number | string | null;

export interface AxisSpec {
  readonly type?: string;
  readonly title?: { readonly text?: string };
  /** On a logarithmic axis, these are exponents of ten. */
  readonly range?: readonly Datum[];
  readonly rangemode?: string;
  readonly autorange?: boolean | string;
  /** The part of the plot that the axis spans, from 0 to 1. */
  readonly domain?: readonly number[];
  readonly categoryarray?: readonly Datum[];
  readonly tickvals?: readonly Datum[];
  readonly ticktext?: readonly string[];
  readonly tickformat?: string;
  readonly dtick?: number;
}

interface Tick {
  readonly value: number;
  readonly label: string;
}

/** Maps a value, or the index of a category, to a pixel. */
export type Scale = (value: number) => number;

/** An axis whose range grows to fit the marks that are added to it, unless the layout fixes the range. */
export class Axis {
  readonly spec: AxisSpec;
  readonly #categories: readonly string[] | null;
  #min = Infinity;
  #max = -Infinity;

  /** @param data all values on this axis, which determine whether it has categories, and their order. */
  constructor(spec: AxisSpec, data: readonly Datum[]) {
    this.spec = spec;
    const hasCategories =
      spec.type === "category" ||
      data.some((datum) => typeof datum === "string" && Number.isNaN(Number(datum)));
    const all = [...(spec.categoryarray ?? []), ...data].filter((datum) => datum !== null);
    this.#categories = hasCategories ? [...new Set(all.map(String))] : null;
    if (spec.rangemode === "tozero") this.include([0]);
  }

  /** The datum as a number: the index of a category, or NaN for a gap. */
  numberOf(datum: Datum | undefined): number {
    if (datum === null || datum === undefined) return NaN;
    const index = this.#categories?.indexOf(String(datum)) ?? -1;
    return index === -1 ? Number(datum) : index;
  }

  include(values: readonly number[]): void {
    for (const value of values.map((one) => this.#linear(one)).filter(Number.isFinite)) {
      this.#min = Math.min(this.#min, value);
      this.#max = Math.max(this.#max, value);
    }
  }

  scale(start: number, end: number): Scale {
    const [from, to] = this.#range();
    // Zero, where bars start, is infinitely far away on a logarithmic axis.
    const share = (value: number): number => Math.max(-10, (this.#linear(value) - from) / (to - from));
    return (value) => start + share(value) * (end - start);
  }

  /** @param count about how many ticks there is room for. */
  ticks(count: number): readonly Tick[] {
    const { tickvals, ticktext, tickformat } = this.spec;
    const range = this.#range();
    const [min, max] = [Math.min(...range), Math.max(...range)];
    const format = (value: number): string =>
      value.toLocaleString(
        "en",
        tickformat?.endsWith("%") ? { style: "percent" } : { maximumSignificantDigits: 6 },
      );
    const ticks =
      tickvals?.map((datum, index) => ({
        value: this.numberOf(datum),
        label: ticktext?.[index] ?? `${datum}`,
      })) ??
      this.#categories?.map((label, value) => ({ value, label })) ??
      this.#roundValues(min, max, count).map((value) => ({ value, label: format(value) }));
    return ticks.filter(({ value }) => this.#linear(value) >= min && this.#linear(value) <= max);
  }

  #roundValues(min: number, max: number, count: number): readonly number[] {
    const { type, dtick = 0 } = this.spec;
    const step = (max - min) / dtick <= maxTicks ? dtick : roundStep((max - min) / count);
    if (type !== "log") return multiples(step, min, max);
    const factors = max - min > 2 ? [1] : [1, 2, 5];
    return multiples(1, min - 1, max).flatMap((exponent) => factors.map((factor) => factor * 10 ** exponent));
  }

  #range(): readonly [number, number] {
    const [start, end] = this.spec.range ?? [];
    if (typeof start === "number" && typeof end === "number" && start !== end) return [start, end];
    const [min, max] = this.#min <= this.#max ? [this.#min, this.#max] : [0, 1];
    const padding = (max - min) * 0.04 || 1;
    const from = min === 0 && this.#categories === null ? 0 : min - padding;
    return this.spec.autorange === "reversed" ? [max + padding, from] : [from, max + padding];
  }

  #linear(value: number): number {
    return this.spec.type === "log" ? Math.log10(value) : value;
  }
}

const maxTicks = 40;

/** The smallest step of 1, 2 or 5 times a power of ten that is at least `step`. */
function roundStep(step: number): number {
  const power = 10 ** Math.floor(Math.log10(step));
  return power * ([1, 2, 5].find((factor) => factor * power >= step) ?? 10);
}

function multiples(step: number, min: number, max: number): readonly number[] {
  const first = Math.ceil(min / step);
  return Array.from({ length: Math.floor(max / step) - first + 1 }, (_, index) => (first + index) * step);
}
