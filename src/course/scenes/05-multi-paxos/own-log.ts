import { bmcLedgerStorm, firstBadNight, type WardRules } from "../../scenarios/index.ts";
import { print } from "../output.ts";
import type { LoadOwnModule } from "../own-module.ts";

/** Tests the leader and replica from the exercises in 50 randomised fault runs. */
export async function testOwnLog(ownModule: LoadOwnModule): Promise<void> {
  const leader = await ownModule<{ leaderRules(): WardRules }>("leader");
  const replica = await ownModule<{ execute: NonNullable<WardRules["execute"]> }>("replica");
  print(`${leader.sentence}\n${replica.sentence}`);
  const rules: WardRules = { ...leader.module.leaderRules(), execute: replica.module.execute };
  print(`First failing seed: ${firstBadNight(bmcLedgerStorm, rules, 50).night ?? "none of 50"}`);
}
