import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { installKernelSpec } from "../../../../src/kernel/client/index.ts";
import { python, whyNoPython } from "../../../support/python.ts";
import { typed } from "../../../support/typed.ts";
import { folderOfTest } from "../../../support/folders.ts";
import { needs } from "../../../support/needs.ts";

it(
  "the kernel passes the jupyter_kernel_test suite with no test skipped",
  needs(whyNoPython("jupyter_kernel_test")),
  async () => {
    const prefix = folderOfTest();
    await installKernelSpec({ kind: "prefix", prefix });
    const { status, stderr } = spawnSync(python, [join(import.meta.dirname, "kernel_protocol.py")], {
      encoding: "utf8",
      cwd: prefix,
      env: {
        ...process.env,
        ...typed,
        JUPYTER_PATH: join(prefix, "share", "jupyter"),
        PAXOSLAB_KERNEL_HISTORY: join(prefix, "history"),
      },
    });
    expect(status, stderr).toBe(0);
    expect(stderr).not.toMatch(/skipped/i);
    expect(stderr).toContain("Ran 11 tests");
  },
);
