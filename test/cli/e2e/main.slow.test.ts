import { describe, expect, it } from "vitest";
import manifest from "../../../package.json" with { type: "json" };
import { newProgram } from "../../../src/cli/main.ts";
import { paxoslab } from "../../support/cli.ts";

describe("paxoslab", () => {
  it("--version prints the package version", async () => {
    const { code, stdout, stderr } = await paxoslab("--version");
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    // A build from a clone adds the time and the name of its commit.
    expect(stdout.trim().split("+")[0]).toBe(manifest.version);
  });

  it("--help lists the commands, and run --help the exit codes", async () => {
    const all = await paxoslab("--help");
    expect(all).toMatchObject({ code: 0, stderr: "" });
    expect(all.stdout).toMatch(/^ {2}run /m);
    const run = await paxoslab("run", "--help");
    const codes = [...run.stdout.matchAll(/^ +(\d+) {2}\S/gm)].map(([, code]) => Number(code));
    expect(codes).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 130]);
  });

  it("groups its commands by who uses them", () => {
    const groups = newProgram().helpInformation().split("\n\n").slice(3);
    const names = groups.map((group) => group.match(/^\S.*|(?<=^ {2})\w+/gm)!.join(" "));
    expect(names).toEqual([
      "For learners: lab jupyter learn check work run kernel",
      "For instructors: grade semester forget exam doctor workshop site singleuser",
      "For engineers: new verify experiment cluster history",
      "Help: help",
    ]);
  });

  it("--help shows defaults in command-line syntax", () => {
    const command = (name: string) => newProgram().commands.find((one) => one.name() === name)!;
    const [run] = command("cluster").commands;
    expect(run!.helpInformation()).toContain("(default: 60s)");
    expect(command("verify").helpInformation()).not.toContain("preset");
  });

  it("prints its usage and exits with 2 when given no arguments", async () => {
    const { code, stderr } = await paxoslab();
    expect(code).toBe(2);
    expect(stderr).toContain("Usage: paxoslab");
  });
});
