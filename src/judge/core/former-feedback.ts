import { asFinding, type AnyExercise, type Run } from "./exercise.ts";
import { inFormerNames, withFormerFunctionNames } from "./former-names.ts";
import { anyPort, type AnyPort } from "./port.ts";
import { misbehaviourIn, Misbehaviour } from "./subject.ts";
import { callSource, unabridged, type AnySources } from "./transcript.ts";

/**
 * The same exercise, with its feedback in the former names, so that the printed calls run in a file that uses those. They spell
 * out every field of an argument, because the former stubs declared them all.
 */
export function withFormerFeedback(exercise: AnyExercise): AnyExercise {
  const port = anyPort(exercise.port);
  const sourceOf =
    (name: string): AnySources[string] =>
    (source, ...args) =>
      inFormerNames(
        port,
        callSource(exercise.sources ?? {}, { name, args }, (data) => source(unabridged(data))),
      );
  const sources = Object.fromEntries(Object.keys(port.calls).map((name) => [name, sourceOf(name)]));
  const cases = exercise.cases.map((one) => ({ ...one, run: reworded(port, one.run) }));
  return { ...exercise, sources: sources as never, cases };
}

const reworded =
  (port: AnyPort, run: Run<never>): Run<never> =>
  (...args) => {
    try {
      const finding = asFinding(run(...args));
      return finding && { ...finding, sentence: withFormerFunctionNames(port, finding.sentence) };
    } catch (error) {
      const fault = misbehaviourIn(error);
      if (fault === null) throw error;
      const { kind, message, calls } = fault;
      throw new Misbehaviour(kind, withFormerFunctionNames(port, message), {
        cause: fault.cause,
        ...(calls && { calls }),
      });
    }
  };
