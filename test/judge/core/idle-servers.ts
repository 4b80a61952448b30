/** Servers that do nothing but answer each call at once, with a constant or with a part of the call. */
const replying = (result: string) => `
export function server() {
  return {
    name: "idle",
    initial: () => null,
    step(state, input) {
      if (input.kind !== "message" || input.message.kind !== "call") return { state, effects: [] };
      const { sequence, operation } = input.message;
      return { state, effects: [{ kind: "send", to: input.from, message: { kind: "reply", sequence, result: ${result} } }] };
    },
  };
}`;

export const idleServers = [
  '"ok"',
  "null",
  "operation.value ?? null",
  'operation.kind === "get" ? null : "ok"',
  'operation.kind === "get" ? "" : "ok"',
].map(replying);
