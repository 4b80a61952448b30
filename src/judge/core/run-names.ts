/** Gives the nodes and values of the library's models the names that the lessons use. */
import type { Model } from "../../engine/check/index.ts";
import { fastPaxosModel } from "../../protocols/fast-paxos/index.ts";
import { separateRoles } from "../../protocols/single-decree/index.ts";

/** In ascending order, like the values that they replace, so that a solution which compares values behaves as it did with those. */
const values = ["drains", "pumps", "roads"];

/** `separateRoles`, for at most three proposers. */
export function paxosModel(...args: Parameters<typeof separateRoles>): ReturnType<typeof separateRoles> {
  const model = separateRoles(...args);
  const valueOf = (node: number): string => values[node - args[0].acceptors]!;
  return {
    ...model,
    nodes: renamed(model.nodes),
    requests: model.requests!.map(({ node }) => ({
      node,
      request: { kind: "propose", value: valueOf(node) },
    })),
    sometimes: [
      model.sometimes![0]!,
      {
        name: "a proposer adopts another’s value",
        event: (node, event) =>
          event.kind === "send" && event.message.kind === "accept" && event.message.value !== valueOf(node),
      },
    ],
  };
}

export function fastModel(...args: Parameters<typeof fastPaxosModel>): ReturnType<typeof fastPaxosModel> {
  const model = fastPaxosModel(...args);
  return { ...model, nodes: renamed(model.nodes) };
}

const roles = new Map([
  ["the clerk", "the learner"],
  ["the Mayor", "the coordinator"],
]);

type Nodes = Model<never>["nodes"];

const renamed = (nodes: Nodes): Nodes =>
  typeof nodes === "number" ? nodes : nodes.map((name) => roles.get(name) ?? name);
