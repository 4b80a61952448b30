import { array, nullable, object, string } from "valibot";
import { exerciseWithPort } from "../../core/exercise.ts";
import { allOf } from "../../core/generated.ts";
import { ballot, sparseArray, value } from "../../core/shapes.ts";
import { campaigns } from "./campaigns.ts";
import { recoveries, updates, views } from "./disks.ts";
import { mutants } from "./mutants.ts";
import { port } from "./port.ts";

const proposal = object({ ballot, value: value(string()) });
const promised = nullable(ballot);
const log = sparseArray(proposal);
const values = array(value(string()));

export const exercise = exerciseWithPort(port, {
  harm: "two nodes disagree about the value of a slot",
  answers: {
    acceptorAt: object({ promised, accepted: nullable(proposal) }),
    withAcceptor: object({ promised, log }),
    proposals: values,
    recovered: object({ promised, log, highest: nullable(ballot), replay: values }),
  },
  sources: {
    proposals: (source, ...args) => `proposals(${args.map((arg) => source(arg)).join(", ")}, correctLeader)`,
  },
  points: 6,
  cases: [
    {
      name: "gives the acceptor the node's promise and the proposal accepted in that slot",
      points: 1,
      hint: 1,
      why: "The acceptor knows only the state that it is given: it refuses requests by this promise, and reports this proposal to a new leader.",
      run: views("view"),
    },
    {
      name: "stores a promise for all slots, and an accepted proposal in its own slot",
      points: 1,
      hint: 1,
      why: "A leader runs phase 1 once, so one promise covers every slot. An accepted proposal belongs to one slot, and leaves the others unchanged.",
      run: updates("update"),
    },
    {
      name: "proposes the proposer's value in the first slot, and the leader's values after it",
      points: 1,
      hint: 2,
      why: "The value at index i is proposed in slot `campaign.slot + i`, and `valuesToPropose` needs all promises and all waiting commands to fill the later slots.",
      run: campaigns("proposals"),
    },
    {
      name: "recovers its promise, log and ballot, and replays the chosen prefix",
      points: 1,
      hint: 3,
      why: "The replica executes `replay` as slots 0, 1, 2, …, so it must hold the chosen values up to the first gap, and nothing else.",
      run: recoveries("recovery"),
    },
    {
      name: "nodes agree on every slot across elections and crashes",
      points: 0,
      isRun: true,
      why: "Each role is safe only if it is given the right state. If nodes disagree on a slot, a command that a client saw succeed can be lost.",
      run: allOf(...[views, updates, campaigns, recoveries].map((suite) => suite("agreement"))),
    },
  ],
  mutants,
});
