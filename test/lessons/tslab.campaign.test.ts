import { join } from "node:path";
import { beforeAll, expect, test, vi } from "vitest";
import { paxoslab } from "../support/cli.ts";
import { installPeers } from "../support/peers/index.ts";
import { folder, written } from "./lessons.ts";

beforeAll(() => {
  vi.stubEnv("JUPYTER_PATH", installPeers());
});

test.each(written.map(({ slug }) => slug))("%s runs to the end in stock tslab", async (slug) => {
  const { code, stderr } = await paxoslab("run", join(folder, `${slug}.ipynb`), "--kernel", "tslab");
  expect(code, stderr).toBe(0);
});
