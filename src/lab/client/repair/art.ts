/** The illustrations of the opening game. Their colours are in its style sheets, so that they follow the theme. */
import type { Mood } from "../../../course/repair/play/index.ts";

const wave = (y: number, length: number, height: number, from: number): string =>
  `M${from} ${y}q${length / 4} ${-height} ${length / 2} 0${`t${length / 2} 0`.repeat(Math.ceil(3000 / length))}V420H${from}Z`;
const arch = (x: number, w: number, top: number): string =>
  `M${x - w} 290V${top + w * 1.3}Q${x - w} ${top + w * 0.45} ${x} ${top}Q${x + w} ${top + w * 0.45} ${x + w} ${top + w * 1.3}V290Z`;
const dome = (x: number, y: number, r: number): string =>
  `M${x - r} ${y}c${-r * 0.25} ${-r} ${r * 0.7} ${-r * 1.15} ${r} ${-r * 1.6}c${r * 0.3} ${r * 0.45} ${r * 1.25} ${r * 0.6} ${r} ${r * 1.6}ZM${x - 0.8} ${y - r * 1.5}v${-r * 0.7}h1.6v${r * 0.7}Z`;

/** The left edge, the width and the top of each. */
const towers = [
  [-6, 46, 112],
  [44, 30, 76],
  [296, 40, 62],
  [340, 30, 104],
  [498, 38, 88],
  [540, 30, 46],
  [574, 44, 110],
  [626, 34, 80],
  [668, 52, 130],
  [1290, 40, 90],
  [1334, 40, 126],
];

export const flood = `<svg viewBox="0 0 1366 310" preserveAspectRatio="xMinYMax slice" role="img" aria-label="Mumbai under water: a bus and a taxi are stranded before the Gateway of India.">
<pattern id="rain" width="58" height="66" patternUnits="userSpaceOnUse" patternTransform="rotate(14)"><path class="rain" d="M6 4v15M25 36v15M44 17v12"/></pattern>
<linearGradient id="fade" x2="0" y2="1"><stop stop-color="#000"/><stop offset=".35" stop-color="#fff"/></linearGradient><mask id="sky"><rect y="0" width="2000" height="290" fill="url(#fade)"/></mask>
<circle class="sun" cx="400" cy="96" r="30"/>
${towers.map(([x, w, y]) => `<rect class="far" x="${x}" y="${y}" width="${w}" height="${290 - y!}"/>`).join("")}
<path class="mid-ground" d="M352 290V146h158V290ZM404 146v-20h54v20Z${dome(431, 126, 25)}${dome(366, 146, 12)}${dome(496, 146, 12)}"/>
${[0, 1, 2].flatMap((r) => [0, 1, 2, 3, 4, 5, 6].map((c) => `<rect class="lit" x="${364 + c * 21}" y="${157 + r * 20}" width="8" height="11" rx="3" opacity="${(r * 3 + c * 5) % 4 ? 0.35 : 1}"/>`)).join("")}
<path class="stone" d="M70 290V140h220V290ZM118 290V96h124V290Z${[126, 234].map((x) => `M${x - 9} 290V70h18V290ZM${x - 12} 74v-5h24v5Z${dome(x, 69, 9)}`).join("")}${[152, 208].map((x) => `M${x - 6} 100V80h12v20Z${dome(x, 80, 6.5)}`).join("")}"/>
<path class="ledge" d="M64 140h54M242 140h54M110 108h140"/><path class="opening" d="${arch(180, 32, 124)}${arch(94, 13, 168)}${arch(266, 13, 168)}"/>
<rect width="2000" height="290" fill="url(#rain)" mask="url(#sky)"/><path class="sea back" d="${wave(218, 84, 11, -30)}"/>
<g transform="translate(470 170) rotate(-3)"><rect class="bus" width="150" height="108" rx="11"/>${[0, 1].flatMap((r) => [0, 1, 2, 3, 4].map((c) => `<rect class="glass" x="${10 + c * 27}" y="${10 + r * 37}" width="22" height="19" rx="3"/>`)).join("")}<rect class="cab" y="35" width="150" height="5"/>
<g class="person"><circle cx="52" cy="-31" r="5"/><path d="M46 0l1.5-24h9L58 0h-4.5l-1.5-11-1.5 11Z"/><circle cx="72" cy="-21" r="4"/><path d="M67.5 0l1-16h7l1 16Z"/><path d="M61 -18v-26h1.6v26Z"/></g><path class="cab" d="M36-41q26-30 52 0q-6.5-5-13 0q-6.5-5-13 0q-6.5-5-13 0q-6.5-5-13 0Z"/></g>
<g transform="translate(296 204) rotate(6)"><path class="taxi" d="M0 70V28q0-6 8-7l12-2h58l16 3q7 1 7 8v40Z"/><path class="cab" d="M18 21l10-18q2-3 6-3h30q4 0 6 3l11 18Z"/><path class="glass" d="M27 19l7-13h13v13ZM51 19V6h14l8 13Z"/><rect class="taxi" x="42" y="-6" width="14" height="6" rx="2"/></g>
<path class="sea" d="${wave(238, 110, 13, -70)}"/><path class="sea front" d="${wave(268, 150, 14, -20)}"/></svg>`;

export const bag = `<svg viewBox="0 0 48 52" aria-hidden="true"><path class="cab" d="M17 13 12 3q6 2 12-1q6 3 12 1l-5 10q15 13 15 26q0 12-22 12T2 39q0-13 15-26Z"/><path d="M15 13h18" stroke="#5b4300" stroke-width="3" stroke-linecap="round"/><path d="M17 24h14M17 29h14M20 24q7 0 7 5t-9 5l10 10" fill="none" stroke="#5b4300" stroke-width="2.4" stroke-linecap="round" stroke-linejoin="round"/></svg>`;

export const planIcons = [
  `<svg viewBox="0 0 48 44" aria-hidden="true"><path d="M2 8h13M33 8h13M19 5v7M24 5v7M29 5v7"/><circle cx="24" cy="28" r="13"/><path class="filled" d="M13 29q3-3 5.5 0t5.5 0t5.5 0t5.5 0a11 11 0 0 1-22 0Z"/></svg>`,
  `<svg viewBox="0 0 48 44" aria-hidden="true"><circle cx="17" cy="26" r="11"/><path d="M17 19v14M11 22.5l12 7M23 22.5l-12 7M5 42h24M17 15V5h21v8"/><path class="filled" d="M38 18q5 7 5 9.5a5 5 0 0 1-10 0q0-2.5 5-9.5Z"/></svg>`,
];

/** The description and the features of each face. */
const faces: Readonly<Record<Mood | "beaten", readonly [string, string]>> = {
  sly: [
    "searching",
    `<circle class="filled" cx="28" cy="50" r="4"/><path d="M21 39l13 4M30 69h14M75 64l19 21q-10 13-30 9"/><circle class="face" cx="63" cy="50" r="18"/><circle class="filled" cx="66" cy="50" r="8"/>`,
  ],
  glad: [
    "laughing",
    `<path d="M22 49q6-9 12 0M54 49q6-9 12 0M24 92 8 80M64 92l16-12"/><path class="filled" d="M28 59h32q-2 14-16 14t-16-14Z"/>`,
  ],
  shocked: [
    "shocked",
    `<circle cx="29" cy="47" r="9"/><circle cx="59" cy="47" r="9"/><circle class="filled" cx="31" cy="47" r="2"/><circle class="filled" cx="61" cy="47" r="2"/><ellipse cx="44" cy="68" rx="5" ry="6"/><path d="M88 22l8-9M93 32l12-3M78 17l2-11"/>`,
  ],
  sour: [
    "sulking",
    `<path d="M21 41l14 6M67 41l-14 6M32 70q12-10 24 0"/><circle class="filled" cx="29" cy="53" r="3"/><circle class="filled" cx="59" cy="53" r="3"/>`,
  ],
  beaten: [
    "with a white flag",
    `<path d="M23 43l10 10m0-10-10 10M55 43l10 10m0-10-10 10M31 68q4-5 8.5 0t8.5 0t8.5 0M64 94q24 4 30-12M92 92 97 8"/><path class="flag" d="M97 9q7-5 13 0t12 1l-1 26q-6 4-12-1t-13.5 0Z"/>`,
  ],
};

export const checker = (
  mood: keyof typeof faces,
): string => `<svg viewBox="0 0 124 104" role="img" aria-label="The checker, ${faces[mood][0]}">
<path d="M44 26V15M24 102V92q0-7 8-7h24q8 0 8 7v10"/><circle class="filled" cx="44" cy="11" r="4"/><rect class="face" x="10" y="26" width="68" height="54" rx="14"/><path d="M4 46v14M84 46v14"/>
${faces[mood][1]}</svg>`;
