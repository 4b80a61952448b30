import { cp, mkdir, readFile, realpath, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { AcceptorRole } from "../../../src/protocols/single-decree/index.ts";
import { check, ownModule } from "../../../src/judge/study/own-module.ts";
import { layOut } from "../../../src/judge/study/stubs.ts";
import { packageRoot } from "../../../src/judge/study/package-root.ts";
import { server } from "../../../solutions/kv-server/kv-server.ts";
import { folderOfTest } from "../../support/folders.ts";

interface Solution {
  acceptorRole(): AcceptorRole<string>;
}

const before = process.cwd();
let folder: string;
let file: string;
beforeEach(async () => {
  folder = await realpath(folderOfTest());
  file = join(folder, "exercises/acceptor/acceptor.ts");
  // As a kernel does it: notebooks lie beside the exercises.
  await mkdir(join(folder, "notebooks"));
  process.chdir(join(folder, "notebooks"));
});
afterEach(() => process.chdir(before));

/** Whether a ballot higher than all seen is promised, and written down first. */
function keepsPromises({ acceptorRole }: Solution): boolean {
  const { initial, onPrepare } = acceptorRole();
  const { effects } = onPrepare(initial, 1, { kind: "prepare", ballot: { round: 1, node: 1 } });
  return effects.map(({ kind }) => kind).join() === "persist,send";
}

it("ownModule returns the learner's module if it passes", async () => {
  await layOut("acceptor", join(folder, "exercises"));
  const reference = join(packageRoot, "solutions/acceptor/acceptor.ts");
  await writeFile(file, `${await readFile(reference, "utf8")}\nexport const author = "a learner";\n`);
  const { whose, sentence, module } = await ownModule<Solution>("acceptor");
  expect({ whose, sentence }).toEqual({
    whose: "yours",
    sentence: "The acceptor: your own code from here on.",
  });
  expect(module).toHaveProperty("author", "a learner");
  expect(keepsPromises(module)).toBe(true);
});

it("ownModule falls back to the reference if the learner's module fails", async () => {
  await cp(join(packageRoot, "exercises/acceptor"), join(folder, "exercises/acceptor"), { recursive: true });
  await writeFile(file, (await readFile(file, "utf8")).replace("TODO", "tomorrow"));
  const { whose, sentence, module } = await ownModule<Solution>("acceptor");
  expect({ whose, sentence }).toEqual({
    whose: "the reference",
    sentence: "The acceptor: your solution does not pass yet, so the lesson uses the reference.",
  });
  expect(keepsPromises(module)).toBe(true);
});

it("ownModule falls back to the reference if the exercise has not been started", async () => {
  const { whose, module } = await ownModule<Solution>("acceptor");
  expect(whose).toBe("the reference");
  expect(keepsPromises(module)).toBe(true);
});

it("check runs a project's `server` through all stages and rejects other functions", async () => {
  const { isRight, holds } = await check("kv-server", { server });
  expect([isRight, holds.length]).toEqual([true, 4]);
  await expect(check("kv-server", { store: server })).rejects.toThrow(
    "does not use a function store. It accepts: server.",
  );
});

it("ownModule rejects an unknown exercise and lists the valid ones", async () => {
  await expect(ownModule("accepter")).rejects.toThrowErrorMatchingInlineSnapshot(
    `[RangeError: There is no exercise "accepter". There are: ballots, quorum, acceptor, proposer, learner, durable-acceptor, kv-server, paxos-server, backoff, leader, replica, batcher, compaction, reconfiguration, lease, fast-quorum, fast-recovery, byzantine-quorum, pbft-backup, lock-and-commit, flexible-quorum, commit-rule, lock-service, ledger, find-the-bug, replicated-store, capstone.]`,
  );
});
