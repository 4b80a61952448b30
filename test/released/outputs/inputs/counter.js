/** One node counts the messages of another up to `max`, and promises to stay below 3. */
export const counter = (max) => ({
  protocol: {
    name: "a counter",
    initial: () => 0,
    step(count, input) {
      if (input.kind === "request")
        return { state: count, effects: [{ kind: "send", to: 0, message: input.request }] };
      if (input.kind !== "message" || count === max) return { state: count, effects: [] };
      return { state: count + 1, effects: [{ kind: "decide", decision: count + 1 }] };
    },
  },
  nodes: ["counter", "client"],
  requests: ["a", "b", "c"].map((request) => ({ node: 1, request })),
  properties: [
    {
      name: "below 3",
      initial: 0,
      observe: (last, _node, event) => (event.kind === "decide" ? event.decision : last),
      violation: (last) => (last < 3 ? null : "the count is 3"),
    },
  ],
  sometimes: [{ name: "it counts", event: (_node, event) => event.kind === "decide" }],
});

export default counter(2);
