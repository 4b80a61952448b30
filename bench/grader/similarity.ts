import { compareClass, type AuthoredProgram } from "../../src/grader/class/similarity.ts";
import { givenTexts } from "../../src/judge/study/reference-solutions.ts";
import { createRandom } from "../../src/protocols/core/index.ts";
import { honestSolutions } from "../../test/grader/similarity/programs.ts";
import { formatSeconds, secondsFor } from "../measure.ts";
import { allOrFirst, sized } from "../size.ts";

const given = givenTexts("acceptor");

/** Each student has the usual solution and a dozen functions of their own. Every tenth has copied from the one before. */
function classOf(size: number): readonly AuthoredProgram[] {
  const random = createRandom(1, "programs");
  const usual = given.solution.replaceAll(/\/\*[^]*?\*\/|\/\/.*/g, "");
  const ownFunction = (_: unknown, nth: number): string =>
    `function h${nth}(a) { return a.f${random.integer(0, 399)} < a.g${random.integer(0, 399)} + ${random.integer(0, 49)}; }`;
  const texts = Array.from(
    { length: size },
    () => usual + Array.from({ length: 12 }, ownFunction).join("\n"),
  );
  return texts.map((text, nth) => ({
    author: `Student ${nth}`,
    text: nth % 10 === 1 ? `${texts[nth - 1]}\nconst unused = 1 + ${nth};` : text,
  }));
}

export async function similarity(): Promise<void> {
  cost();
  await falseAlarms();
}

/** The processor time to compare the programs of a class, which should grow in proportion to its size. */
function cost(): void {
  const [small, large] = sized([200, 2_000], [20, 200]).map((size) => {
    const programs = classOf(size);
    let pairs = 0;
    const seconds = secondsFor(() => void (pairs = compareClass(programs, given).pairs.length), 3);
    console.log(`${size} programs: ${formatSeconds(seconds)}, ${pairs} pairs listed for ${size / 10} copies`);
    return seconds;
  });
  console.log(`ten times the programs cost ${(large! / small!).toFixed(1)} times as much`);
}

function countListed(slug: string, texts: readonly string[]): number {
  const programs = texts.map((text, nth) => ({ author: String(nth), text }));
  const listed = new Set(
    compareClass(programs, givenTexts(slug)).pairs.flatMap(({ sides }) => sides.map(({ author }) => author)),
  );
  return programs.filter(({ author }) => listed.has(author)).length;
}

/** The students that are listed in classes without a copy, which are made of the held-out programs of the tests. */
async function falseAlarms(): Promise<void> {
  const random = createRandom(1, "classes");
  const slugs = ["ballots", "quorum", "acceptor", "learner", "fast-quorum"];
  const all = await Promise.all(
    slugs.map(async (slug) => ({ slug, texts: await honestSolutions(slug, "held-out") })),
  );
  for (const size of allOrFirst([3, 5, 7, 9])) {
    const counts = all.flatMap(({ slug, texts }) =>
      Array.from({ length: 10 }, () => countListed(slug, random.shuffle(texts).slice(0, size))),
    );
    const listed = counts.reduce((sum, count) => sum + count);
    console.log(`random classes of ${size}: ${listed} of ${size * counts.length} students listed`);
  }
  // In these exercises the functions are independent, so a student can take each from another program.
  for (const { slug, texts } of all.filter((one) => one.slug !== "acceptor" && one.slug !== "learner")) {
    const functions = texts.map((text) => text.split(/^(?=export function)/m));
    const mixed = Array.from({ length: 120 }, (_, student) =>
      // The line breaks keep the files from being identical.
      functions[0]!.map((_, nth) => random.pick(functions)[nth]).join("\n".repeat(student + 1)),
    );
    console.log(
      `${slug}, functions mixed at random: ${countListed(slug, mixed)} of ${mixed.length} students listed`,
    );
  }
}
