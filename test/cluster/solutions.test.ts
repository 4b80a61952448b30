import { cp } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { loadProtocol, services } from "../../src/cluster/node/load-protocol.ts";
import { folderOfTest } from "../support/folders.ts";

const course = fileURLToPath(new URL("../..", import.meta.url));

it("loadProtocol substitutes the reference for unchanged stubs and lists them", async () => {
  const folder = folderOfTest();
  for (const slug of ["acceptor", "durable-acceptor", "replica"]) {
    await cp(join(course, "exercises", slug), join(folder, slug), { recursive: true });
  }
  const load = () => loadProtocol({ kind: "solutions", folder }, 3, services.ledger);
  await expect(load()).rejects.toThrow("contains no solution that has been started");

  await cp(join(course, "solutions/acceptor"), join(folder, "acceptor"), { recursive: true });
  expect((await load()).description).toBe(
    `the solutions in ${folder} (acceptor; the course's own code stands in for the unchanged ` +
      "durable-acceptor, replica)",
  );
});
