import { expect, it } from "vitest";
import { whyForbidden } from "../../dev/import-rule.ts";

it.each([
  ["engine/sim/cluster.ts", "figures/index.ts", "src/engine must not use src/figures"],
  ["kernel/host/server.ts", "protocols/core/index.ts", "src/kernel must not use src/protocols"],
  ["grader/index.ts", "lab/host/host.ts", "src/grader must not use src/lab"],
  ["engine/sim/cluster.ts", "engine/check/index.ts", "src/engine/check builds on this folder"],
  ["protocols/core/random.ts", "protocols/raft/index.ts", "src/protocols/raft builds on this folder"],
  ["judge/study/hints.ts", "judge/commands/learn.ts", "src/judge/commands builds on this folder"],
  ["course/levels/paxos.ts", "tools/board/run.ts", "through the index.ts"],
  ["lab/server/index.ts", "kernel/client/spec.ts", "through the index.ts"],
  ["course/levels/paxos.ts", "platform/files/index.ts", "only pure code"],
  ["judge/core/judge.ts", "judge/study/index.ts", "only pure code"],
  ["tools/verify/verify.ts", "node:fs", "free of input and output"],
  ["lab/client/main.tsx", "node:fs", "free of input and output"],
  // An exception allows only what it lists.
  ["judge/core/public-core.ts", "api/study.ts", "src/judge must not use src/api"],
  ["lab/client/in-browser/worker.ts", "workshop/index.ts", "src/lab must not use src/workshop"],
])("%s must not import %s", (importer, imported, reason) => {
  expect(whyForbidden(importer, imported)).toContain(reason);
});

it.each([
  ["course/levels/paxos.ts", "tools/board/index.ts"],
  ["protocols/raft/node.ts", "protocols/core/random.ts"],
  ["lab/server/index.ts", "judge/study/folders.ts"],
  ["tools/commands/verify/run.ts", "node:fs"],
  ["judge/core/public-core.ts", "api/core.ts"],
])("%s may import %s", (importer, imported) => {
  expect(whyForbidden(importer, imported)).toBeNull();
});
