import { readFileSync } from "node:fs";
import { createRandom, type Random } from "../../src/protocols/core/index.ts";
import { zip, type Files } from "./fixtures.ts";

/** What a student hands in, and what the grader has to read. */
export interface Submitted {
  /** The row in the report. */
  readonly student: string;
  readonly name: string;
  readonly email: string;
  readonly account: string;
  /** The platform's number; empty without one. */
  readonly number: string;
  readonly exercise: "acceptor" | "ballots";
  /** The program that counts; null if the file is empty. */
  readonly text: string | null;
  readonly handedIn: { readonly at?: string; readonly isLate?: true } | undefined;
}

const firstNames = "Asha Jürgen Zoë Łukasz Søren Ольга राम 雷 محمد Nguyễn Ana-María Siân".split(" ");
const lastNames = "Rao Müller O'Neil Groß Иванова शर्मा 李 Öztürk Nuñez Das Kim Sen van-Dijk Ångström".split(
  " ",
);

/** One of the ordinary things that happen to the files of each platform. */
const troubles = [
  "resubmitted",
  "late",
  "empty",
  "UTF-16",
  "line ends of Windows",
  "zip in a zip",
  "upper-case ending",
  "same name",
  "same name",
] as const;

/** A student before the platform has given them a name. */
interface Person extends Omit<Submitted, "student" | "handedIn"> {
  readonly nth: number;
  readonly trouble: (typeof troubles)[number] | null;
  /** What they have handed in first, if they have done so twice. */
  readonly old: string | null;
}

const solution = (slug: string): string =>
  readFileSync(new URL(`../../solutions/${slug}/${slug}.ts`, import.meta.url), "utf8");
const programs = { acceptor: solution("acceptor"), ballots: solution("ballots") } as const;

/** People with different names, but for two with the same one. */
function people(platform: string, names: readonly string[], random: Random): readonly Person[] {
  return names.map((its, nth) => {
    const trouble = troubles[nth] ?? null;
    const name = trouble === "same name" ? names[troubles.indexOf("same name")]! : its;
    const account = `${platform}-${nth}`;
    // By e-mail, equal names with different exercises could as well be one student.
    const exercise = trouble !== "same name" && random.chance(0.3) ? "ballots" : "acceptor";
    const text = `${programs[exercise]}// This is the program of ${account}, ${name}.\n`;
    return {
      nth,
      trouble,
      name,
      account,
      email: `${account}@uni.example`,
      number: String(random.integer(100, 999) * 100 + nth),
      exercise,
      text:
        trouble === "empty"
          ? null
          : trouble === "line ends of Windows"
            ? text.replaceAll("\n", "\r\n")
            : text,
      old: trouble === "resubmitted" ? `${text}// An earlier version.\n` : null,
    };
  });
}

/** The file as it was saved, with its name. */
async function saved({ exercise, text, trouble }: Person): Promise<readonly [name: string, Buffer]> {
  const content = Buffer.from(text ?? "");
  switch (trouble) {
    case "UTF-16":
      return [`${exercise}.ts`, Buffer.from(`\uFEFF${text}`, "utf16le")];
    case "zip in a zip":
      return ["homework.zip", await zip({ "My work.zip": await zip({ [`paxos/${exercise}.ts`]: content }) })];
    case "upper-case ending":
      return [`${exercise.toUpperCase()}.TS`, content];
    default:
      return [`${exercise}.ts`, content];
  }
}

interface Platform {
  readonly student: (one: Person, isShared: boolean) => string;
  /** Where the platform puts a file. */
  readonly place: (one: Person, file: string, attempt: 1 | 2) => string;
  readonly handedIn?: (one: Person) => Submitted["handedIn"];
  readonly more?: (all: readonly Person[]) => Files;
}

const lastFirst = ({ name }: Person): string =>
  name
    .split(" ")
    .toReversed()
    .join("")
    .replace(/[^\p{L}\p{M}]/gu, "")
    .toLowerCase();
const day = ({ trouble }: Person): number => (trouble === "late" ? 3 : 1);
const again = (file: string, attempt: 1 | 2): string =>
  attempt === 1 ? file : file.replace(/(?=\.\w+$)/, " (1)");

export const platforms: Readonly<Record<string, Platform>> = {
  moodle: {
    student: ({ name, number }) => `${name}_${number}`,
    place: ({ name, number }, file, attempt) =>
      `${name}_${number}_assignsubmission_file/${again(file, attempt)}`,
  },
  canvas: {
    student: (one) => `${lastFirst(one)}_${one.number}`,
    place: (one, file, attempt) =>
      `${lastFirst(one)}${one.trouble === "late" ? "_LATE" : ""}_${one.number}_${900 + attempt}_${file}`,
    handedIn: ({ trouble }) => (trouble === "late" ? { isLate: true } : undefined),
  },
  gradescope: {
    student: ({ name, email }, isShared) => (isShared ? `${name} ${email}` : name),
    place: ({ nth }, file, attempt) => `export/submission_${nth}/${again(file, attempt)}`,
    handedIn: (one) => ({ at: `2026-12-0${day(one)} 10:00:00 Z` }),
    more: (all) => ({
      "export/submission_metadata.yml": all
        .map(
          (one) =>
            `submission_${one.nth}:\n  :submitters:\n  - :name: ${one.name}\n    :email: ${one.email}\n` +
            `  :created_at: 2026-12-0${day(one)} 10:00:00 Z\n`,
        )
        .join(""),
    }),
  },
  github: {
    student: ({ account }) => `homework-1-${account}`,
    place: ({ account, exercise }, file, attempt) =>
      `homework-1-${account}/exercises/${exercise}/${again(file, attempt)}`,
    more: (all) =>
      Object.fromEntries(
        all.map(({ account }) => [`homework-1-${account}/solutions/acceptor/acceptor.ts`, "not theirs"]),
      ),
  },
  brightspace: {
    student: ({ name, number }, isShared) => (isShared ? `${name}_${number}` : name),
    place: (one, file, attempt) =>
      `${one.number}-77 - ${one.name} - Dec ${day(one)}, 2026 ${attempt === 1 ? "900" : "1000"} AM/${file}`,
    handedIn: (one) => ({ at: `2026-12-0${day(one)}T${one.trouble === "resubmitted" ? "10" : "09"}:00:00` }),
  },
  mails: {
    student: ({ name, nth }, isShared) => (isShared && nth === 8 ? `${name} (2)` : name),
    place: ({ name, nth, trouble }, file, attempt) => {
      if (file.endsWith(".zip")) return `${name}.zip`;
      if (trouble === "resubmitted" || trouble === "late") return `${name} 2026-12-0${attempt} ${file}`;
      return `${name} ${nth === 8 ? again(file, 2) : file}`;
    },
    handedIn: ({ trouble }) =>
      trouble === "resubmitted"
        ? { at: "2026-12-02" }
        : trouble === "late"
          ? { at: "2026-12-01" }
          : undefined,
  },
};

/** A class of 120: what each platform delivers, and what is right. */
export async function classOf120(seed: number): Promise<{
  readonly downloads: ReadonlyMap<string, Files>;
  readonly right: readonly Submitted[];
}> {
  const downloads = new Map<string, Files>();
  const right: Submitted[] = [];
  const names = firstNames.flatMap((first) => lastNames.map((last) => `${first} ${last}`));
  const shuffled = createRandom(seed, "names").shuffle(names);
  for (const [nth, [platform, { student, place, handedIn, more }]] of Object.entries(platforms).entries()) {
    const all = people(platform, shuffled.slice(20 * nth, 20 * nth + 20), createRandom(seed, platform));
    const files: Record<string, string | Uint8Array> = { ...more?.(all) };
    for (const one of all) {
      const [file, content] = await saved(one);
      if (one.old !== null) files[place(one, file, 1)] = one.old;
      files[place(one, file, one.old === null ? 1 : 2)] = content;
      const isShared = one.trouble === "same name";
      right.push({ ...one, student: student(one, isShared), handedIn: handedIn?.(one) });
    }
    downloads.set(platform, files);
  }
  return { downloads, right };
}
