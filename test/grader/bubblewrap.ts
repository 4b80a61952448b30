import { spawnSync } from "node:child_process";

/** A reason for `needs` if this machine cannot start a sandbox. */
export function whyNoBubblewrap(): string | undefined {
  const { status } = spawnSync("bwrap", ["--unshare-all", "--ro-bind", "/", "/", "true"]);
  return status === 0
    ? undefined
    : "bubblewrap (bwrap) is missing or does not work: npx paxoslab doctor says why";
}
