/** Keeps the first `length` characters of a longer string, and appends the ellipsis. */
export const truncate = (text: string, length = 200, ellipsis = "…"): string =>
  text.length > length ? text.slice(0, length) + ellipsis : text;

/** Truncates a string for a space of fixed width, so that it has at most `width` characters including the ellipsis. */
export const truncateToFit = (text: string, width: number): string =>
  text.length > width ? truncate(text, width - 1) : text;
