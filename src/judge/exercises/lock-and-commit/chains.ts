/** The three-chain rule (Yin and others, *HotStuff*, section 5), on single chains. */
import * as fc from "fast-check";
import type { Certified, CertifiedChain, ChainChoices } from "../../../course/scenarios/index.ts";
import { generated, plainCase } from "../../core/generated.ts";
import { reference } from "./mutants.ts";

interface Shape {
  /** The position of the oldest block's view in the labels. */
  readonly start: number;
  /** How many views each further block is ahead of its parent. */
  readonly steps: readonly number[];
}

/** Distances between views. The last two look like 1 if only the last digit, or only the low 32 bits, are compared. */
const steps = [1, 2, 3, 9, 11, 2 ** 32 + 1];
const allSteps = [...steps.flatMap((a) => steps.map((b) => [a, b])), ...steps.map((a) => [a]), []];

const blockText = (block: Certified | null): string => (block === null ? "nothing" : `block ${block.view}`);

const answerText = (block: Certified | null): string => (block === null ? "null" : `{ view: ${block.view} }`);

function chainText({ b2, b1, b0 }: CertifiedChain): string {
  if (b1 === null) return `Block ${b2.view} has just been certified, and its parent is already executed.`;
  const before = b0 === null ? "is already executed" : `is block ${b0.view}`;
  return `Block ${b2.view} has just been certified. Its parent is block ${b1.view}, whose parent ${before}.`;
}

export const chains = generated<ChainChoices, Shape, readonly number[]>({
  // View 0 is falsy, and as text, view 10 sorts before view 9.
  labels: (random) => [12 * random.integer(1, 5) + 1, 0, 1, 8, 9, 2 ** 31 - 1, 2 ** 32 - 2],
  examples: [0, 1, 2, 3, 4, 5, 6].flatMap((start) => allSteps.map((one) => ({ start, steps: one }))),
  inputs: fc.record({ start: fc.nat(6), steps: fc.array(fc.constantFrom(1, ...steps), { maxLength: 2 }) }),
  count: 0,
  faults: { locks: "locks in time", commits: "commits" },
  play(module, shape, trial, starts) {
    const views = [starts[shape.start]!];
    for (const step of shape.steps) views.unshift(views[0]! + step);
    const [b2, b1 = null, b0 = null] = views.map((view) => ({ view }));
    const chain = { b2: b2!, b1, b0 };
    trial.probe(() => {
      const lock = module.locks(chain);
      const isRequired = b1?.view === chain.b2.view - 1;
      const optional = [b1, b0].flatMap((block) => (block === null ? [] : [answerText(block)]));
      const explain = () => ({
        sentence: `${chainText(chain)} The replica locks on ${blockText(lock)}.`,
        expected: isRequired ? answerText(b1) : [...optional, "null"].join(" or "),
      });
      if (!trial.check("locks no sooner", lock?.view !== chain.b2.view, explain))
        return trial.covers("locks in time");
      const isInChain = lock === null || views.includes(lock.view);
      trial.check("locks in time", isRequired ? lock?.view === b1.view : isInChain, explain);
    });
    const [got, wanted] = [module.commits(chain), reference.commits(chain)];
    trial.check("commits", got?.view === wanted?.view, () => ({
      sentence: `${chainText(chain)} The replica executes ${blockText(got)}.`,
      expected: answerText(wanted),
      ...(wanted === null &&
        b0 !== null && {
          why: "A view that is missing from the chain may have a certified block on another branch, and that certificate can override the locks.",
        }),
    }));
  },
});

export const executesFirstOfThree = plainCase<ChainChoices>(["commits"], (module, trial, random) => {
  const view = random.integer(2, 6);
  for (const b0 of [{ view }, null]) {
    const chain = { b2: { view: view + 2 }, b1: { view: view + 1 }, b0 };
    const got = module.commits(chain);
    trial.check("plain", got?.view === b0?.view, () => ({
      sentence: `${chainText(chain)} The replica executes ${blockText(got)}.`,
      expected: answerText(b0),
    }));
  }
});
