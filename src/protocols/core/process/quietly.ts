const printers = ["log", "info", "debug", "warn", "error", "table", "dir", "trace"];
const ignore = (): void => undefined;

/** Silences the console while a handler is run again, which would otherwise print everything twice. */
export function quietly<T>(work: () => T): T {
  const output = Object(Reflect.get(globalThis, "console")) as object;
  const before = printers.map((name): unknown => Reflect.get(output, name));
  for (const name of printers) Reflect.set(output, name, ignore);
  try {
    return work();
  } finally {
    for (const [index, name] of printers.entries()) Reflect.set(output, name, before[index]);
  }
}
