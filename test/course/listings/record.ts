// Searches for an attack on each lettered line of the lessons' listings, and stores them: `node dev/launch.js test/course/listings/record.ts`.
import { writeFileSync } from "node:fs";
import { ClassSource } from "../../../src/course/listings/class-source.ts";
import { searchFor } from "../../../src/course/listings/harness.ts";
import { playIn } from "../../../src/tools/verify/index.ts";
import type { Model } from "../../../src/engine/check/index.ts";
import type { Ballot, ProtocolTypes, Script } from "../../../src/protocols/core/index.ts";
import { classIn, lessons } from "./lessons.ts";

/** A search interleaves the ballots. This tells the lowest first, and keeps each action after those that it depends on. */
function inOrderOfBallots(model: Model<ProtocolTypes>, script: Script<ProtocolTypes>): Script<ProtocolTypes> {
  const nodes = script.map((action) => ("to" in action ? action.to : action.node));
  const ranks = script.map((action) => {
    const { view, ballot } = ("message" in action ? action.message : {}) as {
      view?: number;
      ballot?: Ballot;
    };
    return view ?? (ballot ? 100 * ballot.round + ballot.node : Number.MAX_SAFE_INTEGER);
  });
  const senders = script.map((action) =>
    [...script.keys(), script.length].findIndex(
      (length) =>
        playIn({ ...model, properties: [] }, [...script.slice(0, length), action]).impossible === null,
    ),
  );
  const order = new Set<number>();
  function tell(index: number) {
    if (index < 0 || order.has(index)) return;
    tell(nodes.slice(0, index).lastIndexOf(nodes[index]!));
    tell(senders[index]! - 1);
    order.add(index);
  }
  for (const index of [...script.keys()].sort((a, b) => ranks[a]! - ranks[b]!)) tell(index);
  const sorted = [...order].map((index) => script[index]!);
  const breaks = (actions: Script<ProtocolTypes>) => playIn(model, actions).violation !== null;
  // Some properties depend on the order of independent steps.
  return breaks(sorted) && !breaks(sorted.slice(0, -1)) ? sorted : script;
}

const listings: string[] = [];
for (const { lesson, harness } of lessons) {
  const source = new ClassSource(await classIn(lesson));
  const checks = harness.subject.checksOf(source.Class);
  const attacks: string[] = [];
  for (const without of source.methods.flatMap(({ lines }) => lines).filter(({ letter }) => letter)) {
    const Struck = source.copy({ without });
    const attack = await searchFor(checks, Struck);
    if (attack === null) throw new Error(`Line ${without.letter} of lesson ${lesson} has no attack.`);
    console.log(`${lesson}, line ${without.letter}: ${attack.script.length} steps`);
    const script = inOrderOfBallots(checks.stages(Struck)[attack.stage]!.model, attack.script);
    attacks.push(`"${without.letter}":${JSON.stringify({ ...attack, script })}`);
  }
  listings.push(`"${source.Class.name}":{\n${attacks.join(",\n")}\n}`);
}
writeFileSync(
  new URL("../../../src/course/listings/recorded.json", import.meta.url),
  `{\n${listings.join(",\n")}\n}\n`,
);
