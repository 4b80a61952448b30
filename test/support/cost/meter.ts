/** Vitest runs this before each file. It records what the file and its tests cost, for the reporter. */
import { aroundAll, aroundEach } from "vitest";
import { cpuSeconds } from "./cpu.ts";

declare module "vitest" {
  interface TaskMeta {
    cpuSeconds?: number;
  }
}

// This is before the file is imported, since some files do much of their work then.
const atStart = cpuSeconds();
const since = (start: number): number => cpuSeconds() - start;

// oxlint-disable-next-line no-empty-pattern -- Vitest reads the fixtures that a hook needs from this pattern.
aroundAll(async (runFile, {}, { meta }) => {
  const sampling = setInterval(cpuSeconds, 500);
  await runFile();
  clearInterval(sampling);
  meta.cpuSeconds = since(atStart);
});

aroundEach(async (runTest, { task }) => {
  const start = cpuSeconds();
  await runTest();
  task.meta.cpuSeconds = since(start);
});
