import { type NodeId, type StateMachine, type Time, at } from "../../src/protocols/core/index.ts";

/** Commands are letters, and the state of the service is the text that they make. */
export const letters: StateMachine<string, string, string> = {
  name: "letters",
  initial: "",
  apply: (text, letter) => ({ state: text + letter, result: text + letter }),
};

/** The letter as client 0 to 25 asks for it, the first time that it asks for anything. */
export const clientCommand = (letter: string) => ({
  client: letter.charCodeAt(0) - "a".charCodeAt(0),
  sequence: 0,
  command: letter,
});

/** For a model: the letters a, b, c, each asked for at one of these nodes. */
export const lettersAt = (askedAt: readonly number[]) =>
  askedAt.map((node, client) => ({ node, command: "abc"[client]! }));

/** At this time, the client of the letter asks this node for it. */
export const askAt = (time: Time, node: NodeId, letter: string) =>
  at(time, { kind: "request", node, request: { kind: "execute", ...clientCommand(letter) } });

/** Like `letters`, except that a question mark only reads the text. */
export const readableLetters: StateMachine<string, string, string> = {
  ...letters,
  apply: (text, letter) => (letter === "?" ? { state: text, result: text } : letters.apply(text, letter)),
};
