/** The style sheets of the diagrams: a shared one, and additions for each kind of figure. */
import { darkTheme, lightTheme, type Theme } from "./palette.ts";

const oneLine = (css: string): string => css.replaceAll("\n", "");

const variables = (theme: Theme): string =>
  Object.entries(theme)
    .map(([name, colour]) => `--${name}:${colour}`)
    .join(";");

/** The theme of the page takes precedence over that of the system. */
const darkHosts = [
  '[data-jp-theme-light="false"]',
  '[data-theme="dark"]',
  ".vscode-dark",
  ".vscode-high-contrast",
];
const lightHosts = ['[data-jp-theme-light="true"]', '[data-theme="light"]', ".vscode-light"];

const inHosts = (hosts: readonly string[]): string => hosts.map((host) => `${host} .paxoslab-st`).join(",");

/** All rules start with one class, because a style element inside an SVG applies to the whole page. */
export const style = oneLine(`
.paxoslab-st{${variables(lightTheme)}}
@media(prefers-color-scheme:dark){.paxoslab-st{${variables(darkTheme)}}}
${inHosts(lightHosts)}{${variables(lightTheme)}}
${inHosts(darkHosts)}{${variables(darkTheme)}}
.paxoslab-st{display:block;font-family:system-ui,"Segoe UI",Roboto,"Helvetica Neue",Arial,sans-serif}
.paxoslab-st text{fill:var(--ink);font-size:12px;stroke:none}
.paxoslab-st path,.paxoslab-st polygon{fill:none;stroke-linecap:round;stroke-linejoin:round}
.paxoslab-st .paper{fill:var(--paper)}
.paxoslab-st .title{font-size:16px;font-weight:600}
.paxoslab-st .subtitle,.paxoslab-st .caption,.paxoslab-st .axis text,.paxoslab-st .legend text{fill:var(--muted)}
.paxoslab-st .outcome{fill:var(--fault);font-weight:600}
.paxoslab-st .name{font-weight:600;text-anchor:end;dominant-baseline:central}
.paxoslab-st .note{fill:var(--muted);font-size:11px;text-anchor:end;dominant-baseline:central}
.paxoslab-st .halo{paint-order:stroke;stroke:var(--paper);stroke-width:4px;stroke-linejoin:round}
.paxoslab-st .axis path{stroke:var(--faint)}.paxoslab-st .axis text{font-size:11px;text-anchor:middle}
.paxoslab-st .grid{stroke:var(--faint);opacity:.45}
.paxoslab-st .lane{stroke:var(--muted);stroke-width:1.6;opacity:.75}
.paxoslab-st .down{stroke:var(--fault);stroke-width:1.4;stroke-dasharray:1 6;opacity:.8}
.paxoslab-st .paused{stroke:var(--muted);stroke-width:5;stroke-dasharray:2 4;stroke-linecap:butt;opacity:.7}
.paxoslab-st .phase1{color:var(--phase1)}.paxoslab-st .phase2{color:var(--phase2)}
.paxoslab-st .refusal{color:var(--refusal)}.paxoslab-st .decision{color:var(--decision)}
.paxoslab-st .other{color:var(--other)}.paxoslab-st .fault{color:var(--fault)}
.paxoslab-st .value0{color:var(--phase1);fill:var(--phase1)}.paxoslab-st .value1{color:var(--phase2);fill:var(--phase2)}
.paxoslab-st .value2{color:var(--refusal);fill:var(--refusal)}.paxoslab-st .value3{color:var(--other);fill:var(--other)}
.paxoslab-st .value4{color:var(--olive);fill:var(--olive)}.paxoslab-st .value5{color:var(--violet);fill:var(--violet)}
.paxoslab-st .pinned .phase1{--phase1:var(--violet)}.paxoslab-st .pinned .phase2{--phase2:var(--olive)}
.paxoslab-st .m .line{stroke:currentColor;stroke-width:var(--w,1.6px)}
.paxoslab-st .m.answer .line{stroke-dasharray:6 3.5}
.paxoslab-st .m.refusal .line{stroke-dasharray:1.5 3.5}
.paxoslab-st .m.duplicate .line{stroke-width:1.2;opacity:.75}
.paxoslab-st .m .spine{opacity:.6}.paxoslab-st .m.lost .line{opacity:.8}
.paxoslab-st .head{fill:currentColor;stroke:currentColor;stroke-width:.8}
.paxoslab-st .m.answer .head{fill:var(--paper);stroke-width:1.3}
.paxoslab-st .cross{stroke:var(--fault);stroke-width:2.2}
.paxoslab-st .hit{stroke:transparent;stroke-width:11;pointer-events:stroke}
.paxoslab-st .ward .hit{stroke-width:20}
.paxoslab-st .m.new .hit{stroke:var(--news);opacity:.35}
.paxoslab-st .mark path,.paxoslab-st .mark circle{stroke:currentColor;stroke-width:1.6;fill:none}
.paxoslab-st .mark .solid{fill:currentColor}
.paxoslab-st .mark.plain{color:var(--muted)}.paxoslab-st .mark.ink{color:var(--ink)}
.paxoslab-st .label{font-size:11px}.paxoslab-st .label.phase1{fill:var(--phase1)}
.paxoslab-st .label.phase2{fill:var(--phase2)}.paxoslab-st .label.refusal{fill:var(--refusal)}
.paxoslab-st .label.decision{fill:var(--decision);font-weight:600}
.paxoslab-st .label.fault{fill:var(--fault);font-weight:600}.paxoslab-st .label.other{fill:var(--muted)}
.paxoslab-st .band{fill:var(--fault);opacity:.06}
.paxoslab-st .round{fill:var(--decision);opacity:.07}
.paxoslab-st .loop .label{fill:var(--decision);font-weight:600}
.paxoslab-st .turn{stroke:var(--decision);stroke-width:1.2;stroke-dasharray:5 4;opacity:.7}
.paxoslab-st .back{stroke:var(--decision);stroke-width:1.8}
.paxoslab-st .edge{stroke:var(--fault);stroke-width:1.2;stroke-dasharray:5 4;opacity:.7}
.paxoslab-st .island{fill:var(--muted);opacity:.16}.paxoslab-st .island.odd{fill:var(--refusal);opacity:.2}
.paxoslab-st .break{fill:var(--paper);opacity:.9}
.paxoslab-st .slashes{stroke:var(--muted);stroke-width:1.4}
.paxoslab-st .area{fill:currentColor;opacity:.2;stroke:none}
.paxoslab-st .rim{stroke:currentColor;stroke-width:1.3}
.paxoslab-st .bundle{fill:currentColor;stroke:none;opacity:.07}
.paxoslab-st .tally{font-size:11px;fill:var(--fault);font-weight:600}
.paxoslab-st .m{cursor:default}
.paxoslab-st .m:hover .line,.paxoslab-st .m.lit .line{stroke-width:calc(var(--w,1.6px) + 1.6px);opacity:1}
.paxoslab-st .m:hover .bundle,.paxoslab-st .m.lit .bundle{opacity:.45}
.paxoslab-st.focus svg .m:not(.lit){opacity:.22}
.paxoslab-st:focus-visible{outline:2px solid var(--phase1);outline-offset:2px}
`);

/** Inside a shadow root, no selector can see the page's theme, but its `color-scheme` is inherited. */
export const themeInShadow = `:host .paxoslab-st{${Object.entries(lightTheme)
  .map(([name, colour]) => `--${name}:light-dark(${colour},${darkTheme[name as keyof Theme]})`)
  .join(";")}}`;

/** Additional rules for the narrow-screen layouts, which only the lab uses. */
export const narrowStyle = oneLine(`
.paxoslab-st .head-name{font-weight:600}
.paxoslab-st .foot{fill:var(--muted);font-size:11px;text-anchor:end}
.paxoslab-st .axis .time{text-anchor:end}
`);

export const ladderStyle = oneLine(`
.paxoslab-st .ward-name{text-anchor:middle;font-weight:600}
.paxoslab-st .asked{fill:none;stroke:var(--ink);stroke-width:1.6}
.paxoslab-st .nobody{fill:var(--faint)}
.paxoslab-st .vote{fill:currentColor}.paxoslab-st .vote.key,.paxoslab-st .report.key{color:var(--muted)}
.paxoslab-st .report{stroke:currentColor;stroke-width:4;opacity:.55}
.paxoslab-st .proposed{font-weight:600}.paxoslab-st text.proposed.value0{fill:var(--phase1)}
.paxoslab-st text.proposed.value1{fill:var(--phase2)}.paxoslab-st text.proposed.value2{fill:var(--refusal)}
.paxoslab-st text.proposed.value3{fill:var(--other)}
`);

export const treeStyle = oneLine(`
.paxoslab-st .trunk{color:var(--muted)}.paxoslab-st .branch0{color:var(--phase1)}
.paxoslab-st .branch1{color:var(--phase2)}.paxoslab-st .branch2{color:var(--decision)}
.paxoslab-st .branch3{color:var(--refusal)}.paxoslab-st .branch4{color:var(--olive)}.paxoslab-st .branch5{color:var(--violet)}
.paxoslab-st .block .link{stroke:currentColor;stroke-width:2}
.paxoslab-st .block .box{fill:currentColor;fill-opacity:.13;stroke:currentColor;stroke-width:1.6}
.paxoslab-st .block .box.open{fill-opacity:.03;stroke-dasharray:4 3}
.paxoslab-st .block .what{font-size:14px;font-weight:600;text-anchor:middle}
.paxoslab-st .block .inside{font-size:13px;text-anchor:middle}.paxoslab-st .block .words{font-size:13px}
.paxoslab-st .block .seal{fill:currentColor;stroke:var(--paper);stroke-width:1.5}
.paxoslab-st .block .tick{stroke:var(--paper);stroke-width:1.8}
.paxoslab-st .block .bow{stroke:currentColor;stroke-width:1.5}
.paxoslab-st .block .sign{fill:currentColor;stroke:none}
`);

/** The rules for history timelines. The roles of calls differ in line width and dashing as well as in colour. */
export const historyStyle = oneLine(`
.paxoslab-st .call{color:var(--phase1)}
.paxoslab-st .call .bar{fill:currentColor;fill-opacity:.13;stroke:currentColor;stroke-width:1.3}
.paxoslab-st .call.part,.paxoslab-st .call.blamed{color:var(--fault)}
.paxoslab-st .call.part .bar{stroke-width:2.6}
.paxoslab-st .call.blamed .bar{stroke-width:2.6;fill-opacity:.34}
.paxoslab-st .call.source{color:var(--phase2)}
.paxoslab-st .call.source .bar{stroke-width:1.8;stroke-dasharray:5 3.5}
.paxoslab-st .call .words{font-size:11px}
.paxoslab-st .call.part .words,.paxoslab-st .call.blamed .words{font-weight:600}
.paxoslab-st .call .point{fill:var(--ink);stroke:var(--paper);stroke-width:1}
.paxoslab-st .call .rank{font-size:11px}
.paxoslab-st .struck{color:var(--fault)}
.paxoslab-st .struck .outage{fill:currentColor;fill-opacity:.1;stroke:currentColor;stroke-opacity:.5;stroke-dasharray:2 3}
.paxoslab-st .struck .words{font-size:11px}
.paxoslab-st .call.lit .bar{fill-opacity:.45}
`);

/** The rules for log figures. The states of cells differ in outline and hatching as well as in colour. */
export const logStyle = oneLine(`
.paxoslab-st .slot{text-anchor:middle;fill:var(--muted);font-size:11px}
.paxoslab-st .slot.bad{fill:var(--fault);font-weight:700}
.paxoslab-st .panel{font-weight:600;font-size:13px}
.paxoslab-st .cell .box{stroke:currentColor;fill:currentColor;stroke-linejoin:miter}
.paxoslab-st .cell.accepted .box{fill-opacity:.07;stroke-width:1.2;stroke-dasharray:3 3}
.paxoslab-st .cell.applied .box{fill-opacity:.3;stroke-width:1.8}
.paxoslab-st .cell.empty{color:var(--faint)}
.paxoslab-st .cell.empty .box{fill:none;stroke-width:.8;opacity:.7}
.paxoslab-st .cell.cut{color:var(--muted)}
.paxoslab-st .cell.cut .box{fill-opacity:.16;stroke:none}
.paxoslab-st .cell.bad .box{stroke:var(--fault);stroke-width:3;stroke-dasharray:none}
.paxoslab-st .cell .hatch{stroke:currentColor;stroke-width:1;opacity:.55}
.paxoslab-st .cell .what{font-size:11px;text-anchor:middle}
.paxoslab-st .cell.accepted .what{font-style:italic}
.paxoslab-st .cell.applied .what{font-weight:600}
.paxoslab-st .cell .by{font-size:11px;text-anchor:middle;fill:var(--muted)}
.paxoslab-st .span rect{fill:var(--muted);fill-opacity:.1;stroke:var(--muted);stroke-width:1}
.paxoslab-st .span .what{font-size:11px;text-anchor:middle}
.paxoslab-st .row.down{opacity:.45}
.paxoslab-st .b0{color:var(--phase1)}.paxoslab-st .b1{color:var(--phase2)}
.paxoslab-st .b2{color:var(--decision)}.paxoslab-st .b3{color:var(--refusal)}
.paxoslab-st .b4{color:#a0662f}.paxoslab-st .b5{color:var(--news)}
.paxoslab-st .b6{color:#8c8c1a}.paxoslab-st .b7{color:#3f9fd8}.paxoslab-st .b8{color:var(--violet)}
.paxoslab-st .key{color:var(--muted)}
`);
