// Executes each call once, but never writes to disk, so it fails the stage about restarts.
export function server() {
  const empty = { data: [], last: {} };
  return {
    name: "forgetful server",
    initial: () => empty,
    step(state, { kind, from, message }) {
      if (kind !== "message") return { state, effects: [] };
      const { sequence, operation } = message;
      const reply = (result) => [{ kind: "send", to: from, message: { kind: "reply", sequence, result } }];
      const last = state.last[from];
      if (last && sequence <= last.sequence)
        return { state, effects: sequence === last.sequence ? reply(last.result) : [] };
      const data = new Map(state.data);
      const old = data.get(operation.key) ?? null;
      if (operation.kind === "put") data.set(operation.key, operation.value);
      if (operation.kind === "append") data.set(operation.key, (old ?? "") + operation.value);
      const result = operation.kind === "get" ? old : "ok";
      return {
        state: { data: [...data], last: { ...state.last, [from]: { sequence, result } } },
        effects: reply(result),
      };
    },
  };
}
