import { right, stub, type Hostile } from "../../test/grader/hostile/harness.ts";
import { endless } from "../../test/grader/hostile/submissions/endless.ts";
import { escaping } from "../../test/grader/hostile/submissions/escaping.ts";
import { importing } from "../../test/grader/hostile/submissions/importing.ts";
import { impure } from "../../test/grader/hostile/submissions/impure.ts";
import { leaving } from "../../test/grader/hostile/submissions/leaving.ts";
import { lying } from "../../test/grader/hostile/submissions/lying.ts";
import { memory } from "../../test/grader/hostile/submissions/memory.ts";
import { unreadable } from "../../test/grader/hostile/submissions/unreadable.ts";
import { sized } from "../size.ts";

export interface HandedIn {
  readonly name: string;
  readonly text: string;
}

const hostile: readonly Hostile[] = [
  leaving,
  endless,
  memory,
  escaping,
  importing,
  lying,
  impure,
  unreadable,
].flat();

/** Common mistakes. */
const mistakes: readonly HandedIn[] = [
  { name: "the stub", text: stub },
  { name: "refuses what comes again", text: right.replaceAll(" < 0", " <= 0") },
  {
    name: "compares rounds alone",
    text: right.replaceAll("compareBallots(ballot, promised)", "ballot.round - promised.round"),
  },
  {
    name: "does not raise its promise",
    text: right.replace(
      "{ promised: ballot, accepted: { ballot, value } }",
      "{ promised, accepted: { ballot, value } }",
    ),
  },
  {
    name: "forgets what it accepted",
    text: right.replace("{ promised: ballot, accepted }", "{ promised: ballot, accepted: null }"),
  },
  { name: "writes nothing", text: right.replaceAll(`{ kind: "persist", value: next },`, "") },
  {
    name: "reports nothing",
    text: right.replace(`kind: "promise", ballot, accepted }`, `kind: "promise", ballot, accepted: null }`),
  },
];

/**
 * The submissions of a large class: a hundred correct ones, every hostile one, and common mistakes for the
 * rest.
 */
export function aClass(size = sized(227, 4)): readonly HandedIn[] {
  return Array.from({ length: size }, (_, nth) => {
    if (nth < 100) return { name: "right", text: `// ${nth}\n${right}` };
    return hostile[nth - 100] ?? mistakes[nth % mistakes.length]!;
  })
    .map((one, nth) => ({ one, place: (nth * 89) % size }))
    .sort((a, b) => a.place - b.place)
    .map(({ one }) => one);
}
