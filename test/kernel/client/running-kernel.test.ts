import { join } from "node:path";
import { expect, it } from "vitest";
import { launch, describeStartFailure } from "../../../src/kernel/client/running-kernel.ts";
import { ownSpec } from "../../../src/kernel/client/spec.ts";
import { folderOfTest } from "../../support/folders.ts";

const refused = Object.assign(new Error("spawn tslab ENOENT"), { code: "ENOENT", syscall: "spawn tslab" });

it("describeStartFailure mentions batch files for ENOENT on Windows only", () => {
  expect(describeStartFailure(refused, "win32")).toMatchInlineSnapshot(
    `"spawn tslab ENOENT; argv in its kernel.json must begin with a program, such as node.exe, and not with a batch file"`,
  );
  expect(describeStartFailure(refused, "darwin")).toBe("spawn tslab ENOENT");
  expect(describeStartFailure(new Error("it exited with code 4"), "win32")).toBe("it exited with code 4");
});

it("launch restarts a kernel that stops reading because a request arrived too early", async () => {
  const folder = folderOfTest();
  const [node = "", ownKernel = "", connectionFile = ""] = ownSpec().argv;
  const deafAtFirst = join(import.meta.dirname, "deaf-at-first.mjs");
  const argv = [node, deafAtFirst, join(folder, "started"), ownKernel, connectionFile];
  const kernel = await launch({ ...ownSpec(), argv }, { cwd: folder }, () => undefined);
  await kernel.end("shut-down");
  expect(await kernel.whenEnded).toEqual({ kind: "shut-down" });
});
