/**
 * Records and recognises the merge base of a working copy: the text that the course had in each cell when the copy was
 * last saved. Digests suffice, because the merge in merge.ts only asks whether a text equals the base.
 */

import { textDigest } from "../../platform/files/browser.ts";
import { isKeptId, withIds, type Cell, type Notebook } from "../../kernel/ipynb/browser.ts";
import { isRecord } from "../../text/index.ts";
import { maxCellLength, lessonCells, ourMetadata } from "./cells.ts";
import { isOptional, splitIntoSections } from "./sections.ts";
import { withoutFences } from "./spoilers.ts";
import { studyMinutes, wholeMinutes } from "./study-time.ts";

/** One version of a lesson, as shipped with the course. */
export interface LessonVersion {
  readonly notebook: Notebook;
  /** A hash of the notebook, which identifies this version. */
  readonly digest: string;
}

/** The cell texts of the lesson version on which a working copy is based. */
export interface MergeBase {
  /** Whether `source` is the course's own text for this cell, as opposed to an edit by the learner. */
  isOriginal(id: string, source: string): boolean;
}

/** Digests of cell texts, by cell id. */
export type TextDigests = Readonly<Record<string, string>>;

/**
 * The metadata that records a merge base: the lesson's version and a digest of each cell's text.
 * @param previous the digests recorded so far. They are carried over only for the cells that earlier releases retained
 * because other cells depended on them.
 */
export function mergeBaseMetadata(lesson: LessonVersion, previous: TextDigests): object {
  const known = withIds(lesson.notebook.cells);
  const earlier = Object.entries(previous).filter(([id]) => isKeptId(id));
  return { lesson: lesson.digest, courseTexts: { ...cellDigests(known), ...Object.fromEntries(earlier) } };
}

const cellDigests = (cells: readonly Cell[]): TextDigests =>
  Object.fromEntries(cells.map(({ id = "", source }) => [id, sourceDigest(source)]));

/** The base digests recorded in a working copy. Copies from the first release have none. */
export function recordedDigests({ metadata }: Notebook): TextDigests {
  const { courseTexts } = ourMetadata(metadata);
  return isRecord(courseTexts) ? (courseTexts as TextDigests) : {};
}

export const mergeBaseFrom = (texts: TextDigests): MergeBase => ({
  isOriginal: (id, source) => texts[id] === sourceDigest(source),
});

/** The merge base of a copy, or null if its metadata does not link it to any lesson version. */
export function readMergeBase(copy: Notebook, lesson: LessonVersion): MergeBase | null {
  const { lesson: version, courseTexts } = ourMetadata(copy.metadata);
  if (isRecord(courseTexts)) return mergeBaseFrom(courseTexts as TextDigests);
  if (version === undefined) return null;
  if (version !== lesson.digest) return firstReleaseBase;
  const own = new Map(withIds(lesson.notebook.cells).map(({ id, source }) => [id, sourceDigest(source)]));
  return { isOriginal: (id, source) => own.get(id) === sourceDigest(source) };
}

/**
 * The merge base for copies from the first release, which record a lesson version but no digests. Any cell text that the
 * first release shipped counts as original.
 */
export const firstReleaseBase: MergeBase = {
  isOriginal: (_, source) => firstReleaseDigests.has(sourceDigest(source).slice(0, 8)),
};

export const sourceDigest = (source: string): string => textDigest(source).slice(0, 16);

/** The first 8 hex digits of the SHA-256 of every cell text in the first release's lessons. */
const firstReleaseDigests: ReadonlySet<string> = new Set(
  `
0062e1b5 0063a074 00b7e48e 012b635c 017e31bf 01bf2dbd 032188fc 04aa30f0 04ac4815 0506e33d 0588f607
06a2e427 06c57d73 076ddc04 0801a956 08d93785 0923d830 093c1c7c 0975912f 097c3270 09c8ddd3 09d334c8
0a31a5b7 0a7850b1 0acc35db 0acfce79 0b44a3cd 0b4c17f4 0c6a5193 0cbb6374 0d37f757 0d888ca4 0dfff844
0e0076c6 0e59be8d 0e740a69 0eac61b7 0f9f73d5 0fe02d0c 10000a99 103f8cdf 10528b50 105c4d66 106d56d0
10a7b15c 10e941e2 114b7d92 11d49562 122cd50e 125074a9 12616252 1277175a 12b25fa7 1457e942 14799ee7
14cc9f86 15670e8b 15a02af9 16014541 16416b58 1674166c 167bee20 167d75bd 168f6057 17600f01 183a49b8
193eb0dc 198a9199 1a28fbe5 1a2a13bf 1afcc799 1b7adaf5 1c299755 1c2f0ca9 1c8d7658 1ccba7c6 1ccc4ef8
1ce707fc 1d5795a9 1d712be0 1debc80c 1e19c438 1e44892a 1e4679be 1e67a675 1e8bdb3d 1ef7b611 1efe2bd5
1f1ec4b2 1f648d80 1f66a4d8 1f75d761 1fa88184 21945608 21965e64 21a9b4cb 22315979 228a5f57 22a57b39
22ba59c9 23035477 236b30c3 23c2b325 240edb31 24c74af0 2508eae0 25129b19 251f18dc 25ed5e15 26172ea3
26211621 267842e9 27202d46 27851151 27abf36a 28014456 283eec6c 2899314e 28b45469 28d59de3 2903ada4
29233b0b 29335e63 2947d014 295ddbe8 29d36922 2a0082ac 2a42aca2 2a6246e2 2bc0ad47 2beb8247 2c367d1a
2c57cd12 2c5bc264 2c723dca 2ca07c4b 2cf502ee 2e016bd1 2e272552 2e35cfa2 2e605337 2e8d9878 2f11a547
2fd30478 3070f16e 30abb3ef 312475c4 3139931b 313e5815 31767ee4 31d1a05c 31eb5f78 321a2f69 326a56a2
329aef32 33b30da6 3402e577 3463930b 3496bbef 34cab33d 35ae9a1d 35e3cc7e 3627def5 36663005 367e4ff3
36c67e57 36d1553e 36db9b69 3783f2f5 37ba2383 37f03985 38e2c94d 38e353c9 39637ddd 398e5bad 3aabac8e
3ab70191 3adb1831 3b997f66 3c033436 3c74ae82 3c9655bc 3cb35542 3cc40f34 3cc8886b 3d172cca 3dac569c
3dc66256 3de87257 3defc3b8 3e23d461 3e7efa4c 3ea6e7bc 3edaf3da 3f2b50aa 3f6edee1 40281a20 403977fb
40e86f8f 4111b937 42821331 42e82269 42ffa951 4320c089 438b4f47 43b00b47 43f61ef3 441ff989 446c4bd6
44d2411c 44e54129 4572f671 45d9e3d4 460bf302 4613c0c9 464e1e62 46557497 4684bb74 46960f3f 46bb11ed
47173163 47273ade 477bf81a 47eb1b63 484d0d1b 486ea198 4893e438 489e2ba9 48ef0c7e 4970c52b 4a339b30
4a660b88 4b26d42d 4b40e447 4b49f06f 4b61e6fd 4c46f1e1 4c496175 4c81e45d 4caf1257 4d6a9f1e 4e1ce71e
4e485c68 4ef0b782 5035f5b8 50be6daa 50c7d6ab 510b393d 512d213f 5149cc3e 51660fb1 51b5ac14 520e31df
528c145c 52926658 52953114 52dea3af 52eb11ba 530adbdd 535617c3 5401278b 544b4d59 545b64cd 54b6dfe4
54ebce32 550167ee 558e1beb 55905a28 55eea7cd 567876a3 56912123 581901c2 58343179 58c92c68 59b7ef82
5a1099b3 5a491fef 5a7856d0 5b281a1c 5b4ccea4 5b83fc09 5c289016 5d33f4a0 5d9f912e 5def58e7 5e964988
5ea01006 5ebd945d 5f993d6c 5ffd45bc 60383819 604854d5 607760df 608fce5a 60cd662c 61093a75 61676c49
618fc4f4 61bc46bb 6281b767 62fd929f 632799e5 63e1cd16 6475c61a 64905949 64dd352d 65202fce 65365a5d
65fa8f65 66d88a85 67553912 67789e3a 68421bda 6850a1ff 687147d8 68a19f53 68d3193e 695fc5c5 697b9c42
6a39b622 6a3c0be1 6a51c019 6aef641b 6af83b11 6b15d051 6b38907c 6b4e955f 6c09c5dc 6cad37e5 6de8b54e
6e4ce7c5 6e65d8ee 6e9882d9 6ef49da4 6f580550 6f73e610 6fa085c7 6faa0175 70201ed5 707a1257 7092b2e1
70ac19db 70bb8b34 70ecab6c 710ce7f2 71288562 7154fb8f 71b2355a 727257d9 72976b40 730b379e 732d5d89
74491a5c 74d962f1 74fa8022 754ff2ab 755bb46d 76021fe5 7622a378 766891b9 76bcf2e7 76c8bee1 772c95d0
77a3c7e6 77de5fba 77fddfa5 782b99ca 7971b4dd 79d965e9 7a03df36 7a0c1970 7a177eda 7a1a2101 7b2615f5
7b3dc7aa 7bdd3714 7cd1f121 7d17ff42 7d535517 7d7b9112 7d99fe5d 7e628ef8 7ee03096 7f020f50 7f39b456
7fff100b 804db6cd 805010d6 809b2264 81b5029e 8220e66b 8229ccc9 8250c144 830b5b9f 830fc701 843a385d
8454cfbf 8466647f 84ab65b7 84c9503c 853c5ace 856baa95 85e426a0 85f459de 86028295 86507b51 86537f18
86c87771 870e4a65 871eb5e9 87319b00 8792fbb3 88576f87 88f1757a 89106092 8ab7d85e 8af84f62 8c274b95
8c30caeb 8c71d244 8c8d979a 8d47e867 8db48a4b 8dfea4e6 8e59dd7a 8e9fb416 8ef55c64 8f26ad8b 8f4d6672
8fcbea44 8fefc877 8ff0d7ab 9013f064 9031969a 90638537 9082a426 91e36541 92291b5b 928b4d47 93699b87
93bf6f2b 94136207 943d7eff 944243f5 94696cbc 94b50211 94c65c29 9568732a 95790ea2 95ec7dae 9684cc27
969b56e7 973d578f 9795f009 981fe46b 9822020e 98a0e5c9 98f765e1 995ecca3 99c295b9 9a168723 9a1bbccd
9a2f71a6 9a303142 9a812ce5 9a939f6a 9ab3f296 9b1187a3 9c78b250 9d0b715c 9d258cc2 9d3f87d6 9dd1c405
9e16a9f4 9e5de525 9e96bdc8 9e994c7a 9ead7a22 9eae26ec 9ebbdaf8 9f17cbd0 9f1ae424 9f2be13f 9f398cb3
a001f24b a008f456 a01291a1 a03dde38 a064e0e6 a0749fe6 a07ca027 a0e278a0 a15f3c1d a16ea664 a1b3b426
a28e24d6 a2b1caf8 a2c9e99e a2d9160b a30f0465 a39e667e a3e6bcfa a481ac0d a4b30f0e a4cce290 a5664bf8
a58812db a5c565cb a5ef396b a6131ec7 a65a9641 a68f500c a720f4d9 a7291065 a74152ed a75d1d38 a8903708
a8920432 a8f97fb3 aade9176 ab09da5a ab4d69ed ab5b8bdb ab7723d0 ab784ccb ab7cd69a ab8f2ed9 ab990193
aba7d395 ac19caab ac3406ab aca5b82d acafafe7 acd7e11f ad44c02a ad5ee47d aec87691 aef3b6a6 af2b938d
af2dac6e aff486c0 b002aa5f b03c8d4d b0b718de b0ee2744 b18b2654 b1a0e295 b2154ea9 b2677dd9 b2bba5a4
b3206772 b3df25e8 b41c641e b4609471 b486a35d b4a6cafe b4c22fa5 b4ccf5f5 b4f022df b4fd0a71 b4ff09c7
b50820c6 b50e6414 b523cf63 b57cf1df b6269e7b b6e709bf b7443ec7 b7831035 b78c3b06 b7e41097 b808c2e1
b81194a8 b8446df6 b85008e7 b92151b6 b976c42f b9a1c6ef b9df951a ba6b14cd bac2c2e0 baed04ba bb42317b
bb497efe bbaf5943 bd9c9398 be559427 be91b6b5 be9f2236 bf0cbd62 bfb11a3c c0098a8f c06ff2e4 c0752535
c15d51ce c16d579c c1b1c76c c236c44f c25fc01f c2fdbae4 c3103fb9 c318c751 c31903be c31fe3fe c327e203
c33238de c3592020 c3a95cf7 c4119028 c4c05b15 c4d0f4d3 c4dd8aaf c4e223e6 c4f0debd c597d2fb c60ae646
c670480f c69a9169 c7100e23 c746d148 c7693d53 c77aaa76 c7825f03 c7b8d7b3 c7e8f666 c7fc53ea c81fec32
c89354f3 c9ffb686 ca46f1e8 ca76c8fa cc01413c cc218454 cc3f82f9 cd3a8b1d cd8a12f1 cdc508ee cde8e4cd
ce10004b ce1be753 ce280d23 ced06313 cef712e0 cf1f0451 cf282ff4 cf3ed99c cfc5285f d03f5561 d0ab980e
d0f8a2db d156579e d2ff6f25 d441b822 d600ea02 d7339b9e d7707ec5 d842f640 d86dac9b d89547a9 d8a11a55
d8c04550 d8d1a9da d8ee81db d92e13fd d93aba7c d99c4f9e d9d02705 da11d22e db4af572 dc202685 dc220ecd
dc7a750b dd164721 dd1b7110 dd22ee6b dd4a334c dd508e4a dde952f5 ddf5b851 de0b0132 de298198 df54ae31
dfa49c46 dfe8954e e1b3563a e386a046 e38e1602 e3a62e3e e418c7a7 e4623989 e478f814 e50bd718 e534d26f
e5475d86 e5ccaefe e6960c01 e70e26c5 e759020d e7a143d9 e7d5258c e7e95be0 e7f41401 e8024ada e8784841
e8d2d168 e9060886 e955b96f e95abdc1 e98521c2 e9a66b9d e9e7e873 ea28ad78 ea4283d8 ea8db9fc eaf132b5
eb5f3f70 ec1701f3 ec1ccf4a ece2c37c ed173176 ed1b9e99 ed5a2103 ed832987 edc0a7d5 ee6ced7d f0a243af
f0afe01b f1159898 f2014268 f21274cc f22435a9 f3746875 f395b33f f3ac3f63 f3c33d54 f3f351f1 f3fda2aa
f47962ed f4945cb7 f4fd4493 f669277f f6c88a14 f720b754 f7918597 f7d45a99 f8323840 f959fe4f faa7f9f6
fb0f0547 fb4ec1ac fb56856e fb683134 fb9f73b1 fba2bede fbe8cead fc72c369 fc96f51a fce09b9d fd36647a
fd72c2a5 fe147b8c fecae7a2 fedb51a5 ff104a50 ff2d128b ff4c63f3 ff6ec186 ff79d56c ffdbb208
`
    .trim()
    .split(/\s/),
);

/** A lesson's entry in the lesson list. */
export interface Description {
  readonly title: string;
  /** A sentence or two about the lesson: `paxoslab.summary` from its metadata, or else its opening. */
  readonly summary: string | null;
  /** The estimated study time. */
  readonly minutes: number;
}

/** @param name the file name without its extension, used as the title if the notebook has no heading. */
export function describeLesson(notebook: Notebook, name: string): Description {
  const cells = lessonCells(notebook);
  const prose = cells
    .filter((cell) => cell.kind === "markdown")
    .map((cell) => withoutFences(cell.source.slice(0, maxCellLength)))
    .join("\n\n");
  const required = splitIntoSections(cells).flatMap((section) => (isOptional(section) ? [] : section));
  const labEntry = ourMetadata(notebook.metadata);
  const heading = /^#\s+(.+)$/m.exec(prose)?.[1];
  const title = plainTitle(heading ?? name);
  const summary = typeof labEntry["summary"] === "string" ? labEntry["summary"] : openingSentences(prose);
  return {
    title: truncate(title || name),
    summary: summary && truncate(summary),
    minutes: wholeMinutes(studyMinutes(required)),
  };
}

/** Strips the lesson number and the Markdown markup from a heading. */
export const plainTitle = (heading: string): string =>
  heading
    .slice(0, 10 * maxTitleLength)
    .replace(/^(?:Lesson\s+|A)?\d+[a-z]?\s*[.:·–—-]\s*/i, "")
    .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, "$1")
    .replaceAll(/(?<![\p{L}\p{N}])(\*{1,3}|_{1,3}|`)(\S(?:.*?\S)??)\1(?![\p{L}\p{N}])/gu, "$2")
    .trim();

/** The maximum length of a title or summary, in characters. A user's notebook may begin with raw data of any length. */
const maxTitleLength = 300;

const truncate = (text: string): string =>
  text.length <= maxTitleLength ? text : `${Array.from(text).slice(0, maxTitleLength).join("")}…`;

/** The first sentence or two of the first plain paragraph, without markup. */
function openingSentences(prose: string): string | null {
  const isPlain = (block: string): boolean => /^[\p{L}*_“"'(₹\d]/u.test(block) && !/^\d+\./.test(block);
  const paragraph = prose.split(/\n\s*\n/).find((block) => isPlain(block.trim()));
  const plain = paragraph?.replaceAll(/\s+/g, " ").replaceAll(/[*_`]|\[([^\]]*)\]\([^)]*\)/g, "$1");
  const [first, ...rest] = plain?.trim().split(/(?<=[.!?]) (?=\p{Lu})/u) ?? [];
  if (!first) return null;
  const fitsWith = (more: string): boolean => `${text} ${more}`.length <= 180 && !more.includes("$");
  let text = first;
  for (const sentence of rest) {
    if (!fitsWith(sentence)) break;
    text = `${text} ${sentence}`;
  }
  return text;
}
