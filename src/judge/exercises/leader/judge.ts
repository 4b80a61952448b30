import { array, string } from "valibot";
import type { Ballot } from "../../../protocols/core/index.ts";
import { commandsIn, noOp, type ClientCommand, type Value } from "../../../protocols/multi-paxos/index.ts";
import { ballotOf } from "../../../course/scenarios/learner-functions.ts";
import { slot, slotProposal, value } from "../../core/shapes.ts";
import { exerciseWithPort } from "../../core/exercise.ts";
import { allOf, ifSuspect } from "../../core/generated.ts";
import { keepsReported, proposing } from "./proposing.ts";
import { everyRun } from "./model.ts";
import { askingWrongly, choosingWrongly, planningWrongly } from "./mutants.ts";
import { asking, reporting } from "./phase-one.ts";
import { port, type TextLogNode } from "./port.ts";

interface Payment {
  readonly slot: number;
  readonly ballot: Ballot;
  readonly payment: string;
}

function paymentIn(value: Value<string>): string {
  const commands = commandsIn(value).map(
    ({ client, sequence, command }) => `${command} (client ${client}, ${sequence})`,
  );
  return value.kind === "no-op" ? "no-op" : `[${commands.join(", ")}]`;
}

const payment = (slot: number, payment: string, round: number) => ({
  slot,
  ballot: ballotOf(round, 0),
  payment,
});

/** The fields that the stub declares, which are all that a printed call may pass. */
const declared = (state: TextLogNode): object => ({
  promised: state.promised,
  log: state.log,
  replica: { next: state.replica.next },
});

const ofSlot = "The leader must propose the value with the highest reported ballot in this slot.";

export const exercise = exerciseWithPort(port, {
  harm: "two different values are chosen in one slot",
  answers: {
    valuesToPropose: array(value(string())),
    firstSlotToPrepare: slot,
    reports: array(slotProposal(string())),
  },
  sources: {
    firstSlotToPrepare: (source, state) => `firstSlotToPrepare(${source(declared(state))})`,
    reports: (source, state, from) => `reports(${source(declared(state))}, ${from})`,
  },
  points: 12,
  cases: [
    {
      name: "asks from the first slot that it has not applied",
      points: 1,
      hint: 3,
      why: "A slot that is not applied may have a chosen value that this node has never seen, whatever its own log holds.",
      run: asking("asks"),
    },
    {
      name: "reports every accepted proposal from the requested slot on",
      points: 1,
      hint: 3,
      why: "The new leader picks each slot's value by the reported ballots, so a missing or false report can make it replace a chosen value.",
      run: reporting("reports"),
    },
    {
      name: "proposes its clients' commands when nothing is reported",
      points: 1,
      needs: ["puts its clients' commands", "fills every gap with a no-op", "keeps a value that every"],
      hint: 2,
      why: "If a quorum has accepted nothing, no value can have been chosen, so each waiting command gets the next slot.",
      run: proposing("own commands"),
    },
    {
      name: "puts its clients' commands after the last reported slot",
      points: 1,
      hint: 2,
      why: "The reported slots are taken, because their values may be chosen. Every waiting command follows them, in the order of arrival.",
      run: proposing("own last"),
    },
    {
      name: "proposes the value with the highest reported ballot",
      points: 2,
      hint: 1,
      why: "This is the value-selection rule. If any value has been chosen in the slot, it is this one, so the leader must propose it unchanged.",
      run: proposing("highest"),
    },
    {
      name: "treats each slot separately",
      points: 1,
      hint: 2,
      why: "Each slot is an independent instance of Paxos, so the reports for one slot say nothing about another.",
      run: proposing("each slot"),
    },
    {
      name: "fills every gap with a no-op",
      points: 2,
      hint: 2,
      why: "Replicas cannot execute past an undecided slot. A no-op closes the gap, and leaves every later value in its own slot.",
      run: proposing("gaps"),
    },
    {
      name: "proposes from slot `from` on, and ignores earlier slots",
      points: 1,
      needs: ["puts its clients' commands", "fills every gap with a no-op", "keeps a value that every"],
      hint: 2,
      why: "The value at index i is proposed in slot `from + i`, wherever in the log that is.",
      run: proposing("from"),
    },
    {
      name: "a change of leader never chooses two values in one slot",
      points: 0,
      isRun: true,
      why: "Replicas that learn different values for a slot execute different commands, and their states diverge for good.",
      run: allOf(ifSuspect(everyRun), proposing("agreement"), asking("agreement"), reporting("agreement")),
    },
    {
      name: "keeps a value that every promise reports in its slot",
      points: 2,
      hint: 1,
      why: "This is the value-selection rule in its plainest case. A value that a quorum has accepted is chosen, and no other may take its slot.",
      run: keepsReported,
    },
  ],
  mutants: [...planningWrongly, ...choosingWrongly, ...askingWrongly],
  lessonFunctions: {
    proposeIn: {
      build: (proposeIn: (slot: number, reports: readonly Payment[]) => string, { valuesToPropose }) => ({
        valuesToPropose(promises, from, own) {
          const values = new Map<string, Value<string>>([["no-op", noOp]]);
          const reports = promises.flat().map(({ slot, ballot, value }): Payment => {
            const payment = paymentIn(value);
            values.set(payment, value);
            return { slot, ballot, payment };
          });
          const slots = valuesToPropose(promises, from, []);
          const proposed = slots.map((_, nth): Value<string> => {
            const payment = proposeIn(from + nth, reports);
            const unknown: ClientCommand<string> = { client: 0, sequence: 0, command: payment };
            return values.get(payment) ?? { kind: "commands", commands: [unknown] };
          });
          return [...proposed, ...valuesToPropose(promises, from, own).slice(slots.length)];
        },
      }),
      examples: [
        [[2, [payment(2, "pay 80", 1), payment(2, "pay 60", 2)]], "pay 60", ofSlot],
        [[2, [payment(2, "pay 60", 2), payment(2, "pay 80", 1)]], "pay 60", ofSlot],
        [[2, [payment(2, "pay 80", 1), payment(3, "pay 60", 2)]], "pay 80", ofSlot],
        [
          [3, [payment(4, "pay 150", 1)]],
          "no-op",
          "No promise reports this slot, and a leader fills every gap with a no-op.",
        ],
      ],
    },
  },
});
