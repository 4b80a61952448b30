import { expect, it } from "vitest";
import { planTargets } from "../../../../src/jupyter/commands/run/targets.ts";
import { needsLinux } from "../../../support/needs.ts";

it("planTargets rejects an output folder that cannot be created", needsLinux, async () => {
  await expect(
    planTargets(["a.ipynb"], { execute: true, kernel: "paxoslab", out: "/proc/paxoslab" }),
  ).rejects.toMatchObject({
    exitCode: 3,
    message:
      "/proc/paxoslab cannot be written: a folder cannot be created there. Choose another folder with --out.",
  });
});
