import { stringify } from "safe-stable-stringify";
import type { Notebook, Output } from "../../../src/kernel/ipynb/index.ts";
import { joinStreams } from "../../support/streams.ts";

/** So much of both texts is shown around the place where they part. */
const around = 60;

/**
 * Where the outputs of a notebook that has run in the browser differ from those of the kernel, cell by cell.
 *
 * @param exceptions the ids of cells that may differ.
 */
export function outputDifferences(
  kernel: Notebook,
  browser: Notebook,
  exceptions: ReadonlySet<string> = new Set(),
): readonly string[] {
  const ofBrowser = shownIn(browser);
  return [...shownIn(kernel)].flatMap(([id, outputs]) => {
    if (exceptions.has(id)) return [];
    const others = ofBrowser.get(id) ?? [];
    const length = Math.max(outputs.length, others.length);
    const nth = Array.from({ length }, (_, place) => place).find((place) => outputs[place] !== others[place]);
    return nth === undefined
      ? []
      : [`cell ${id}, output ${nth + 1}: ${describeDifference(outputs[nth], others[nth])}`];
  });
}

function describeDifference(kernel = "nothing", browser = "nothing"): string {
  let at = 0;
  while (at < kernel.length && kernel[at] === browser[at]) at += 1;
  const shown = (text: string): string => JSON.stringify(text.slice(Math.max(0, at - around), at + around));
  return `the kernel shows ${shown(kernel)}, and the browser ${shown(browser)}`;
}

const shownIn = ({ cells }: Notebook): ReadonlyMap<string, readonly string[]> =>
  new Map(
    cells.flatMap((cell) =>
      cell.cell_type === "code"
        ? [[cell.id ?? "", withoutProgress(cell.outputs).flatMap(textsOf)] as const]
        : [],
    ),
  );

/** Progress that is over leaves an empty output. */
const withoutProgress = (outputs: readonly Output[]): readonly Output[] =>
  joinStreams(outputs.filter((output) => textsOf(output).length > 0));

/** An output as text in each of its forms that is not empty. */
function textsOf(output: Output): readonly string[] {
  switch (output.output_type) {
    case "stream":
      return [`${output.name}: ${comparable(output.text)}`];
    case "error":
      return [`${output.ename}: ${output.evalue}`];
    case "unknown":
      return [JSON.stringify(output.stored)];
    default:
      return Object.entries(output.data)
        .filter(([, content]) => content !== "")
        .toSorted(([one], [other]) => one.localeCompare(other))
        .map(([type, content]) => `${type}: ${comparable(content)}`);
  }
}

/** How long a search took, such as "in 1.1 s (257,634 a second)". A small one says no speed. */
const speed = /\bin [\d.,]+ m?s(?: \([\d.,]+ (?:million )?(?:a|per) second\))?(?=,)/g;

/**
 * What a search needed besides time. It works in portions of 50 ms, and these counts depend on how many states fit into one:
 * two runs in the kernel differ too.
 */
const effort =
  /[\d.]+ MB; the protocol(?:'|&#39;)s own code was called [\d,]+ times?(?:; [\d,]+ steps? not taken, out of bounds)?/g;

/** Confidence intervals use `Math.exp` and `Math.log`, whose last digits depend on the JavaScript engine. */
const longDecimal = /\d+\.\d{11,}/g;

/** Without times that were measured, and without what the kernel puts beside a figure for pages that know nothing of it. */
function comparable(content: unknown): string {
  const text = typeof content === "string" ? content : (stringify(content) ?? "");
  return text
    .replaceAll(speed, "")
    .replaceAll(effort, "")
    .replaceAll(longDecimal, (digits) => Number(digits).toPrecision(10))
    .replaceAll(/<script>if\(!window\.Plotly\)[^]*?<\/script>/g, "")
    .replaceAll(/<script data-player>[^]*?<\/script>/g, "");
}
