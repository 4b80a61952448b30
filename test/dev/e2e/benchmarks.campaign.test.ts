import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { benchmarks } from "../../../bench/benchmarks.ts";
import { root } from "../../../dev/places.ts";
import { needs, needsLinux, whyNoHistory, whyNoProgram } from "../../support/needs.ts";
import { whyNoBrowser } from "../../support/browser.ts";

const options = {
  ...needs(
    whyNoBrowser,
    whyNoHistory("28cd3314"),
    whyNoProgram("spin"),
    whyNoProgram("etcd", "etcd-server"),
    whyNoProgram("bwrap", "bubblewrap"),
  ),
  ...needsLinux,
  timeout: 900_000,
};

it.for(Object.keys(benchmarks))(
  "the benchmark %s runs at its smallest size, and prints numbers",
  options,
  async (name, { signal }) => {
    const env = {
      ...process.env,
      BENCH_SIZE: "smallest",
      // With the tests' values of these, the kernel would check no types, and the browser would never be closed.
      PAXOSLAB_KERNEL_TYPES: undefined,
      VITEST: undefined,
    };
    const { stdout } = await promisify(execFile)(process.execPath, ["bench/main.ts", name], {
      cwd: root,
      env,
      signal,
    });
    expect(stdout).toMatch(/\d/);
    expect(stdout).not.toMatch(/NaN|Infinity|undefined|not available/);
  },
);
