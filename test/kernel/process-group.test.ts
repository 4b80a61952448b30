import type { ChildProcess } from "node:child_process";
import { afterEach, describe, expect, it, vi } from "vitest";
import { signalGroup } from "../../src/kernel/process-group.ts";
import { needsPosix } from "../support/needs.ts";

afterEach(() => void vi.restoreAllMocks());

/** Linux never answers EPERM for a group of our own, so the answer is simulated. */
function signalAnsweredWith(code: string): void {
  vi.spyOn(process, "kill").mockImplementation(() => {
    throw Object.assign(new Error(`kill ${code}`), { code });
  });
  signalGroup({ pid: 4711 } as ChildProcess, "SIGKILL");
}

describe("signalGroup", needsPosix, () => {
  it.each(["ESRCH", "EPERM"])("takes %s to mean that the group has exited", (code) => {
    expect(() => signalAnsweredWith(code)).not.toThrow();
  });

  it("reports an invalid signal", () => {
    expect(() => signalAnsweredWith("EINVAL")).toThrow("kill EINVAL");
  });
});
