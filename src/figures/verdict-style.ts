/** The style sheets for the verdicts of the model checker and the judge. */

/** The fixed colours are readable on both light and dark backgrounds. */
export const verdictStyle = `
.paxoslab-verdict { border-left: 4px solid #767676; padding-left: .9em; margin: .4em 0; }
.paxoslab-verdict.held { border-color: #009e73; }
.paxoslab-verdict.violated { border-color: #d55e00; }
.paxoslab-verdict.doubtful { border-color: #e69f00; }
.paxoslab-verdict .headline { font-weight: 600; margin: .2em 0 .6em; }
.paxoslab-verdict details p { margin: .3em 0; }
.paxoslab-verdict .sources caption { text-align: left; }
.paxoslab-verdict .sources td { padding: 0 .5em 0 0; text-align: left; }
.paxoslab-verdict .sources .bar { display: inline-block; height: .7em; background: #0072b2; }
`.replaceAll("\n", " ");

export const runsStyle = `
.paxoslab-runs { margin: .3em 0 .3em 1em; }
.paxoslab-runs .wide { overflow-x: auto; }
.paxoslab-runs table { border-collapse: collapse; margin: .4em 0 1em; }
.paxoslab-runs th, .paxoslab-runs td { text-align: left; vertical-align: top; padding: .2em .6em; }
.paxoslab-runs .wide td:nth-child(2) { min-width: 18em; }
.paxoslab-runs td[rowspan] { min-width: 9em; font-size: .85em; }
.paxoslab-runs .property { display: none; }
.paxoslab-runs tbody tr { border-top: 1px solid #8884; }
.paxoslab-runs td[rowspan] { border-left: 3px solid #767676; }
.paxoslab-runs td.true { border-color: #009e73; }
.paxoslab-runs td.false { border-color: #d55e00; }
.paxoslab-runs .counts caption { text-align: left; }
.paxoslab-runs .counts tr { border: 0; }
.paxoslab-runs .counts td { padding: 0 .5em 0 0; }
.paxoslab-runs .bar { display: inline-block; height: .7em; background: #0072b2; }
@media (max-width: 600px) {
.paxoslab-runs { margin-left: 0; }
.paxoslab-runs .wide :is(table, tbody, tr, td) { display: block; }
.paxoslab-runs .wide thead { display: none; }
.paxoslab-runs .wide td { min-width: 0; padding: .2em 0; }
.paxoslab-runs .wide td:first-child { float: left; min-width: 1.6em; }
.paxoslab-runs .wide td:nth-child(2) { min-width: 0; margin-left: 1.6em; }
.paxoslab-runs .wide td[rowspan] { min-width: 0; margin: .2em 0 .4em 1.6em; padding: 0 0 0 .6em; }
.paxoslab-runs .property { display: inline; }
}
`.replaceAll("\n", " ");

/** These colours are readable on light and dark backgrounds. */
export const judgedStyle = `
.paxoslab-judged { border-left: 4px solid #d55e00; padding-left: .9em; margin: .4em 0 1em; }
.paxoslab-judged.passed { border-color: #009e73; }
.paxoslab-judged .headline { font-weight: 600; margin: .2em 0 .6em; }
.paxoslab-judged > ul { list-style: none; padding: 0; margin: 0; }
.paxoslab-judged > ul > li { margin: .3em 0; padding-left: 1.5em; }
.paxoslab-judged .case { display: block; margin-left: -1.5em; padding-left: 1.5em; text-indent: -1.5em; list-style: none; }
.paxoslab-judged .case::-webkit-details-marker { display: none; }
.paxoslab-judged summary { cursor: pointer; }
.paxoslab-judged li p { margin: .2em 0; }
.paxoslab-judged .sign { display: inline-block; width: 1.5em; text-indent: 0; font-weight: 600; color: #d55e00; }
.paxoslab-judged .passed .sign { color: #009e73; }
.paxoslab-judged .not-run .sign { color: inherit; }
.paxoslab-judged .more { font-size: .9em; margin-left: .5em; text-decoration: underline dotted; }
.paxoslab-judged [open] > .case .more { display: none; }
.paxoslab-judged .points { white-space: nowrap; opacity: .7; font-size: .9em; margin-left: .5em; }
`.replaceAll("\n", " ");
