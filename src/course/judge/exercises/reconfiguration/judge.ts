import { boolean } from "valibot";
import { sameData, type NodeSet, type QuorumSystem, type Random } from "../../../../protocols/core/index.ts";
import {
  formatMembership,
  type Membership,
  type MembershipRules,
  type Tenure,
} from "../../../../protocols/multi-paxos/index.ts";
import { bmcMovingStorm } from "../../../scenarios/membership/moving-storm.ts";
import { bmcSeat } from "../../../scenarios/membership/seat.ts";
import { firstFinding, inScenario, unsafe, drawUntil, withRandomInputs, likeReference } from "../../cases.ts";
import { exerciseWithPort, exportedAs, type OldRun as Run } from "../../exercise.ts";
import { quorumSystem, directly, type QuorumSpec } from "../../port.ts";
import { show } from "../../sentences.ts";
import { nodeIds, slot, tenure } from "../../shapes.ts";
import { Misbehaviour } from "../../subject.ts";
import {
  drawConfigurations,
  drawQuestion,
  drawSlot,
  everybody,
  type Configurations,
  type Question,
} from "./inputs.ts";
import { mutants, reference } from "./mutants.ts";
import { port, quorumsOf, type ReconfigurationCalls, type ReconfigurationModule } from "./port.ts";

const referenceCalls = directly(port, reference);

/** Lamport, *Paxos Made Simple*, end of section 3; Lamport, Malkhi and Zhou, *Reconfiguring a State Machine* (2010). */
export const exercise = exerciseWithPort(port, {
  harm: "two values can be chosen in one slot",
  lessonExports: { reconfigurationRules: () => ({}) },
  answers: {
    inForceFrom: slot,
    governs: tenure,
    hasVote: boolean(),
    asksWhom: nodeIds,
    mayPropose: boolean(),
  },
  cases: [
    {
      name: "a new configuration is in force a whole window later",
      points: 2,
      hint: 1,
      why: "A leader may already be working in each slot of the window, with votes of the old members. In an earlier slot, two quorums without a common member could decide.",
      run: (module, random) => {
        for (const window of random.shuffle([1, 2, 3, 8, random.integer(4, 50), 300])) {
          const slot = window === 3 ? 0 : random.integer(1, 60);
          const got = module.inForceFrom(slot, window);
          if (got === slot + window) continue;
          return `Chosen in slot ${slot}, with a window of ${window}, a configuration is in force from slot ${slot + window} on; inForceFrom answers ${got}.`;
        }
        return null;
      },
    },
    {
      name: "finds the configuration that is in force in a slot",
      points: 2,
      hint: 2,
      why: "Each slot has one configuration for all its proposals and votes. If two nodes use different ones, their quorums may not meet.",
      run: likeReference(referenceCalls, {
        inputs: (random, nth) => drawQuestion(random, "majorities", nth === 0 ? 1 : undefined),
        times: 20,
        ask: (module, { tenures, slot }) => module.governs(tenures, slot),
        says: ({ tenures, quorumList, slot }, got, wanted) =>
          `${configurationsText({ tenures, quorumList })} In slot ${slot}, configuration ${wanted.number} is in force; governs answers ${show(got)}.`,
      }),
    },
    {
      name: "counts the votes of members, and no others",
      points: 1,
      hint: 3,
      why: "Any two quorums of members meet. Nobody needs to hear what another node has promised or accepted.",
      run: withRandomInputs<ReconfigurationCalls, Question>((random) => drawQuestion(random))(
        (module, { quorumList }) => {
          const { quorums } = quorumList[0]!;
          const wrong = everybody.find(
            (node) => module.hasVote(node, quorums) !== reference.hasVote(node, quorumSystem(quorums)),
          );
          if (wrong === undefined) return null;
          const isMember = quorums.acceptors.includes(wrong);
          return `Among members ${set(quorums.acceptors)}, node ${wrong} ${isMember ? "has a vote" : "has none"}; hasVote answers ${String(!isMember)}.`;
        },
      ),
    },
    {
      name: "asks the members of this slot and of all later slots, each once",
      points: 2,
      hint: 2,
      why: "A leader proposes in this slot and in all later ones. A member that was not asked may have accepted something there. Former members have no vote.",
      run: withRandomInputs<ReconfigurationCalls, Start>((random, nth) => {
        const configurations = drawConfigurations(random, "majorities", nth === 0 ? 1 : undefined);
        if (nth === 1) return firstSlotAlone(random);
        return { ...configurations, from: drawSlot(random, configurations) };
      }, 20)((module, { tenures, quorumList, from }) => {
        const got = module.asksWhom(tenures, from, quorumList);
        const wanted = reference.asksWhom(tenures, from, quorumsOf(quorumList));
        return sameData(inOrder(got), inOrder(wanted))
          ? null
          : `${configurationsText({ tenures, quorumList })} For slot ${from} and all later slots, you must ask ${set(wanted)}, each once; asksWhom answers [${got.join(", ")}].`;
      }),
    },
    {
      name: "proposes only with promises from a quorum of the slot’s own members",
      points: 2,
      hint: 3,
      why: "Promises of former members are not enough: another leader may get a value chosen by the new members alone.",
      run: onPromises((random, nth) => ({
        ...drawQuestion(random, "majorities", nth === 0 ? 1 : undefined),
        // Nobody has promised yet.
        ...(nth === 1 && { promises: [] }),
      })),
    },
    {
      name: "asks the quorums, which need not be majorities",
      points: 1,
      hint: 3,
      why: "The promises must include a member of every group that may have chosen a value. This may need more than a majority, or less.",
      run: onPromises((random) => drawQuestion(random, "others")),
    },
    {
      name: "keeps one log on the evening when Dadar replaces Andheri",
      points: 3,
      isRun: true,
      why: "Bandra continues with Dadar, two of the new three members. Kurla takes over with Andheri, two of the old three. In one slot, only one of these pairs may decide.",
      run: (module, random) => {
        const seed = random.integer(1, 1_000);
        return firstFinding(payments, (payments) =>
          inScenario("On the evening on which Dadar takes Andheri’s seat", () => {
            const { run, summary } = bmcSeat.run({ payments, rules: reconfigurationRules(module), seed });
            if (run.violation !== null) return unsafe(run.violation.problem);
            const { length } = summary.answers;
            const asked = payments + 3;
            return length === asked
              ? null
              : `only ${length} of ${asked} clients have been answered in the end.`;
          }),
        );
      },
    },
    {
      name: "works in random runs in which members come and go",
      points: 2,
      isRun: true,
      why: "Safety is not enough. When the failures are over, each ward that is up must serve clients again.",
      run: (module, random) => {
        const seeds = [1, 2, 3, 4].map(() => random.integer(1, 1_000_000));
        return firstFinding(seeds, (seed) =>
          inScenario(`In the storm of seed ${seed}`, () => {
            const { problem, stuck } = bmcMovingStorm.run({
              seed,
              rules: reconfigurationRules(module),
            }).summary;
            if (problem !== null) return unsafe(problem);
            return stuck.length === 0
              ? null
              : `nobody is served in ${stuck.join(" and ")}, long after it is over.`;
          }),
        );
      },
    },
  ],
  mutants,
  lessonFunctions: {
    firstSlotOf: exportedAs("inForceFrom"),
    mayPropose: {
      parameters: 2,
      without: ["asks the quorums, which need not be majorities"],
      build: (
        mayPropose: (promises: readonly number[], members: readonly number[]) => boolean,
        { governs },
      ) => ({
        mayPropose: (tenures, slot, promises, quorumsOf) =>
          mayPropose(promises, quorumsOf(governs(tenures, slot).membership).acceptors),
      }),
    },
  },
});

type Start = Configurations & { readonly from: number };

/** The first configuration is in force in one slot only, and that is where the leader begins. */
const firstSlotAlone: (random: Random) => Start = drawUntil(
  ({ tenures, from }: Start) => tenures[1]?.from === from + 1,
  (random): Start => {
    const configurations = drawConfigurations(random, "majorities", 2);
    return { ...configurations, from: configurations.tenures[0]!.from };
  },
);

function onPromises(inputs: (random: Random, nth: number) => Question): Run<ReconfigurationCalls> {
  return likeReference(referenceCalls, {
    inputs,
    times: 30,
    ask: (module, { tenures, slot, promises, quorumList }) =>
      module.mayPropose(tenures, slot, promises, quorumList),
    says: ({ tenures, quorumList, slot, promises }, got, wanted) =>
      `${configurationsText({ tenures, quorumList })} Promises of ${set(promises)} ${wanted ? "are enough" : "are not enough"} for slot ${slot}, in which configuration ${reference.governs(tenures, slot).number} is in force; mayPropose answers ${String(got)}.`,
  });
}

/** With these payments, the network fails just before and just after Dadar becomes a member. */
const payments = [2, 3];

const initial: Membership = { kind: "initial" };

const only: readonly Tenure[] = [{ number: 0, from: 0, membership: initial }];

/** Uses the exercise's functions as rules of the protocol, like its `reconfigurationRules`. */
export function reconfigurationRulesOf({
  inForceFrom,
  governs,
  hasVote,
  mayPropose,
}: Pick<ReconfigurationModule, "inForceFrom" | "governs" | "hasVote" | "mayPropose">): MembershipRules {
  const isPrepared = (promises: NodeSet, quorums: QuorumSystem): boolean =>
    mayPropose(only, 0, promises, () => quorums);
  return { inForceFrom, governs, hasVote, isPrepared };
}

function reconfigurationRules(module: ReconfigurationCalls): MembershipRules {
  return reconfigurationRulesOf({
    inForceFrom: (chosenIn, window) => module.inForceFrom(chosenIn, window),
    governs: (tenures, slot) => oneOf(tenures, module.governs(tenures, slot)),
    hasVote: (node, quorums) => module.hasVote(node, majorityOf(quorums)),
    mayPropose: (tenures, slot, promises, quorumsOf) => {
      const quorums = majorityOf(quorumsOf(initial));
      return module.mayPropose(tenures, slot, promises, [{ membership: initial, quorums }]);
    },
  });
}

/** All configurations here use majorities. */
const majorityOf = ({ acceptors }: QuorumSystem): QuorumSpec => ({ kind: "majority", acceptors });

function oneOf(tenures: readonly Tenure[], answer: Tenure): Tenure {
  const found = tenures.find((tenure) => sameData(tenure, answer));
  if (found !== undefined) return found;
  throw new Misbehaviour(
    "answers the wrong shape",
    `governs answers ${show(answer)}, which is none of the tenures that it was given.`,
  );
}

const inOrder = (list: readonly number[]): readonly number[] => list.toSorted((a, b) => a - b);

const set = (list: readonly number[]): string => `{${inOrder(list).join(", ")}}`;

function configurationsText({ tenures, quorumList }: Configurations): string {
  const configurations = tenures.map((tenure, nth) => configurationText(tenure, quorumList[nth]!));
  return `C${configurations.join("; ").slice(1)}.`;
}

function configurationText(
  { number, from, membership }: Tenure,
  { quorums }: Configurations["quorumList"][number],
): string {
  const sizes =
    quorums.kind === "sizes" ? ` (phase 1 takes ${quorums.phase1}, phase 2 ${quorums.phase2})` : "";
  return `configuration ${number} is in force from slot ${from} on: ${who(membership, quorums.acceptors)}${sizes}`;
}

const who = (membership: Membership, acceptors: readonly number[]): string =>
  membership.kind === "initial" ? `the initial members ${set(acceptors)}` : formatMembership(membership);
