import { spawnSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { whyNoBubblewrap } from "../bubblewrap.ts";
import { program } from "../../support/program.ts";
import { needs } from "../../support/needs.ts";

const doctor = (path = process.env["PATH"]): ReturnType<typeof spawnSync> =>
  spawnSync(process.execPath, [program, "doctor"], { encoding: "utf8", env: { ...process.env, PATH: path } });

describe("paxoslab doctor", () => {
  it("says that this machine isolates submissions", needs(whyNoBubblewrap()), () => {
    const { status, stdout } = doctor();
    expect(stdout).toContain("The sandbox starts and responds.");
    expect(stdout).toContain("bubblewrap isolates submissions");
    expect(status).toBe(0);
  });

  it("reports that bubblewrap is missing, and how to install it", () => {
    const { status, stdout } = doctor("/nowhere");
    expect(stdout).toMatch(/missing {2}bwrap is not installed.*\n *To fix it: apt install bubblewrap/);
    expect(stdout).toContain("--allow-weak-isolation");
    expect(status).toBe(1);
  });
});
