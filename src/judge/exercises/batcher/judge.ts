import { array, object } from "valibot";
import { exerciseWithPort } from "../../core/exercise.ts";
import { allOf, ifSuspect } from "../../core/generated.ts";
import { whole } from "../../core/shapes.ts";
import { decisions } from "./decisions.ts";
import { batches } from "./batches.ts";
import { fewHistories, manyHistories } from "./histories.ts";
import { mutants } from "./mutants.ts";
import { port } from "./port.ts";

const commands = array(object({ client: whole, number: whole, askedAt: whole }));

export const exercise = exerciseWithPort(port, {
  harm: "a command is lost, enters the log twice, or overtakes an earlier command of its client",
  answers: { nextBatch: commands, requeue: commands },
  points: 15,
  cases: [
    {
      name: "sends a full batch at once, oldest commands first",
      points: 1,
      needs: [
        "sends a partial batch",
        "sends nothing while the window is full",
        "holds back a client that has a command in flight",
      ],
      hint: 1,
      why: "Once `size` commands are eligible, waiting only adds latency, and taking the oldest ones ensures that none starves.",
      run: batches("full"),
    },
    {
      name: "holds a partial batch until an eligible command has waited for `delay`",
      points: 1,
      needs: ["sends a partial batch"],
      hint: 1,
      why: "A slot costs almost the same for one command as for fifty, so a batch that could still fill up should wait.",
      run: batches("waits"),
    },
    {
      name: "sends a partial batch once a command has waited for `delay`",
      points: 2,
      hint: 1,
      why: "No further command may ever arrive, so `delay` bounds the wait. The batch then takes every eligible command, oldest first.",
      run: batches("due"),
    },
    {
      name: "sends nothing while the window is full",
      points: 1,
      needs: ["sends a full batch", "sends a partial batch"],
      hint: 1,
      why: "The window limits how far a proposer runs ahead of the decided slots, and so how much work it may have to repeat.",
      run: batches("window"),
    },
    {
      name: "holds back a client that has a command in flight",
      points: 2,
      hint: 2,
      why: "The command in flight may lose its slot and be proposed again later, and the newer command would then overtake it.",
      run: batches("holds back"),
    },
    {
      name: "serves the other clients while one is held back",
      points: 1,
      needs: ["holds back a client that has a command in flight"],
      hint: 2,
      why: "Order matters only within one client, so the eligible commands form their batch as if the others were not in the queue.",
      run: batches("other clients"),
    },
    {
      name: "puts several commands of one client into one batch, in order",
      points: 1,
      needs: ["sends a partial batch", "holds back a client that has a command in flight"],
      hint: 2,
      why: "A batch is chosen as a whole or not at all, so commands in the same batch cannot overtake each other.",
      run: batches("one client"),
    },
    {
      name: "leaves the queue unchanged when its own batch is chosen",
      points: 1,
      needs: ["returns a batch that lost its slot to the queue"],
      hint: 3,
      why: "The commands of the batch are in the log and must not be proposed again, while those in the queue still need a slot.",
      run: decisions("won"),
    },
    {
      name: "returns a batch that lost its slot to the queue",
      points: 2,
      hint: 3,
      why: "Clients send each command once, to one proposer. That proposer has to keep exactly its own commands until they are chosen.",
      run: decisions("lost"),
    },
    {
      name: "merges a lost batch with older commands in the queue",
      points: 1,
      hint: 3,
      why: "The queue may hold older commands, for example from another lost batch, and they keep their priority.",
      run: decisions("merged"),
    },
    {
      name: "each command enters the log once and in its client's order, whichever slots are lost",
      points: 0,
      isRun: true,
      why: "Batching is only an optimisation, so clients must get the same guarantees as with one command in each slot.",
      run: allOf(fewHistories, ifSuspect(manyHistories)),
    },
  ],
  mutants,
});
