import type { Output } from "../../src/kernel/ipynb/index.ts";

/** On a slow machine, a search shows its progress between two printed lines, and splits their output. */
export function joinStreams(outputs: readonly Output[]): readonly Output[] {
  return outputs.reduce<readonly Output[]>((joined, output) => {
    const last = joined.at(-1);
    return output.output_type === "stream" && last?.output_type === "stream" && last.name === output.name
      ? joined.with(joined.length - 1, { ...last, text: last.text + output.text })
      : joined.concat(output);
  }, []);
}
