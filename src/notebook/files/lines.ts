import { fileLimits, inMegabytes, LimitError } from "./limits.ts";

/**
 * The lines of a stream in UTF-8, without their line breaks. Unlike `node:readline`, it does not collect an endless line.
 *
 * @param name names the stream in the error.
 * @throws LimitError
 */
export async function* linesOf(stream: AsyncIterable<Uint8Array>, name: string): AsyncGenerator<string> {
  const max = fileLimits.line.bytes;
  const decoder = new TextDecoder();
  let unfinished = "";
  for await (const chunk of stream) {
    const [first = "", ...others] = decoder.decode(chunk, { stream: true }).split("\n");
    unfinished += first;
    if (unfinished.length > max)
      throw new LimitError(name, `it has a line of more than ${inMegabytes(max)}, which is the limit`);
    for (const next of others) {
      yield unfinished.replace(/\r$/, "");
      unfinished = next;
    }
  }
  if (unfinished !== "") yield unfinished;
}
