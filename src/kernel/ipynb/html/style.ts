/** The style sheet of a rendered notebook, for screens, phones and paper, in light and dark mode. */
export const pageStyle = `
:root {
  color-scheme: light dark;
  --text: #20262a; --quiet: #5a646a; --paper: #fcfbf8; --code: #f4f2ec; --line: #e0dbd0; --accent: #1d5f86;
  --red: #b3261e; --error: #fdf1f0; --warn: #fff8e5;
  --keyword: #8a2d7c; --string: #1d6b2f; --number: #9a4a00; --comment: #5c6773; --name: #0757ae; --type: #7a4d00;
  --blue: #0757ae; --green: #1d6b2f; --yellow: #7a5b00; --magenta: #8a2d7c; --cyan: #00636b;
}
@media (prefers-color-scheme: dark) { :root {
  --text: #dde3e4; --quiet: #95a2a8; --paper: #12181c; --code: #192227; --line: #2b363c; --accent: #7fbbdc;
  --red: #ff8a80; --error: #2b1b1b; --warn: #2a2518;
  --keyword: #e29bd8; --string: #8fd19e; --number: #f0b072; --comment: #8b96a2; --name: #7db8ff; --type: #e6c07b;
  --blue: #7db8ff; --green: #8fd19e; --yellow: #e6c07b; --magenta: #e29bd8; --cyan: #76d0d8;
} }
* { box-sizing: border-box; }
html { scroll-behavior: smooth; }
@media (prefers-reduced-motion: reduce) { html { scroll-behavior: auto; } }
body { margin: 0; background: var(--paper); color: var(--text);
  font: 1.0625rem/1.6 "Source Serif 4", Georgia, serif; }
nav, table, summary, .outputs { font-family: "Source Sans 3", system-ui, sans-serif; }
a { color: var(--accent); }
.page { display: grid; grid-template-columns: minmax(0, 50rem); justify-content: center; gap: 3rem;
  padding: 1.5rem clamp(1rem, 4vw, 3rem) 6rem; }
main { min-width: 0; }
nav { font-size: .9rem; line-height: 1.4; }
nav summary { color: var(--quiet); cursor: pointer; }
nav ul { list-style: none; margin: .5rem 0 0; padding: 0; }
nav li { margin: .35rem 0; }
nav .level-3 { padding-left: 1rem; }
nav a { color: var(--quiet); text-decoration: none; }
nav a:hover { color: var(--accent); text-decoration: underline; }
@media (min-width: 72rem) {
  .page:has(nav) { grid-template-columns: 15rem minmax(0, 50rem); }
  nav { position: sticky; top: 1.5rem; align-self: start; max-height: calc(100vh - 3rem); overflow: auto; }
}
@media (max-width: 72rem) { .page { gap: 1rem; } nav { border: 1px solid var(--line); border-radius: 6px; padding: .6rem 1rem; } }
h1, h2, h3, h4 { line-height: 1.25; margin: 2em 0 .6em; scroll-margin-top: 1rem; text-wrap: balance; }
h1 { font-size: 2rem; margin-top: 0; } h2 { font-size: 1.45rem; } h3 { font-size: 1.15rem; } h4 { font-size: 1rem; }
:is(h1, h2, h3, h4, h5, h6) > a[href^="#"]:last-child { opacity: 0; text-decoration: none; font-weight: 400; }
:is(h1, h2, h3, h4, h5, h6):hover > a[href^="#"]:last-child,
:is(h1, h2, h3, h4, h5, h6) > a[href^="#"]:last-child:focus { opacity: .6; }
/* A notebook's text and outputs must not overlap other parts of the page. */
.prose, .html, .picture { contain: layout paint; overflow-clip-margin: 6px; }
/* Wrap words that are longer than a line. */
.prose, .html, nav { overflow-wrap: break-word; }
section.prose { margin: 1em 0; } .prose > :first-child { margin-top: 0; } .prose > :last-child { margin-bottom: 0; }
section.prose:has(> :is(h1, h2, h3, h4):first-child) { margin-top: 2em; }
main > section.prose:first-child { margin-top: 0; }
.prose img, .picture img, .picture svg { max-width: 100%; height: auto; }
.prose table, .html table { border-collapse: collapse; display: block; overflow-x: auto; margin: 1em 0; font-size: .95rem; }
/* Phones show no scroll bar, so the right edge of a wide table fades out until it is scrolled into view. */
@media screen { .prose table, .html table { animation: more linear both; animation-timeline: scroll(self inline); } }
@keyframes more { 0%, 96% { mask-image: linear-gradient(to left, transparent, #000 2.5rem); } 100% { mask-image: none; } }
th, td { border-bottom: 1px solid var(--line); padding: .4em .9em; text-align: left; vertical-align: top; }
th { font-weight: 600; }
blockquote { margin: 1em 0; padding: .2em 1.2em; border-left: 3px solid var(--accent); color: var(--quiet); }
blockquote > :first-child { margin-top: .3em; } blockquote > :last-child { margin-bottom: .3em; }
:is(.alert, .markdown-alert) { margin: 1em 0; padding: .7em 1.2em; border-left: 4px solid var(--tint); border-radius: 6px;
  --tint: var(--accent); background: color-mix(in srgb, var(--tint) 8%, transparent); }
:is(.alert-success, .markdown-alert-tip) { --tint: var(--green); }
:is(.alert-warning, .markdown-alert-warning) { --tint: var(--yellow); }
:is(.alert-danger, .markdown-alert-caution) { --tint: var(--red); }
:is(.alert, .markdown-alert) > * { margin-block: .3em; }
hr { border: 0; border-top: 1px solid var(--line); margin: 2.5em 0; }
.math { overflow-x: auto; overflow-y: hidden; padding: .2em 0; }
pre, code { font-family: ui-monospace, "Cascadia Code", "JetBrains Mono", Menlo, Consolas, "DejaVu Sans Mono", monospace; }
code { font-size: .9em; background: var(--code); border-radius: 4px; padding: .1em .3em; }
pre { font-size: .85rem; line-height: 1.5; overflow: auto; margin: 0; padding: .75rem 1rem; tab-size: 2; }
pre code { font-size: inherit; background: none; padding: 0; }
.prose pre, .raw { background: var(--code); border-radius: 6px; margin: 1em 0; }
section.code { margin: 1.4em 0; }
.source { position: relative; background: var(--code); border: 1px solid var(--line); border-radius: 6px; }
.source::before { content: attr(data-count); float: right; position: relative; background: inherit; color: var(--quiet); padding-left: .5rem; margin-left: .5rem; user-select: none; }
@media (max-width: 40rem) { .source::before { float: none; display: block; } .source pre, .prose pre { white-space: pre-wrap; overflow-wrap: anywhere; } }
.folded > summary, section.code summary { color: var(--quiet); font-size: .9rem; cursor: pointer; }
.folded[open] > summary, section.code [open] > summary { margin-bottom: .4rem; }
.outputs { margin-top: .5rem; padding-left: 1rem; border-left: 3px solid var(--line); }
.outputs pre { max-height: 40rem; padding: .3rem 0; white-space: pre-wrap; overflow-wrap: anywhere; }
.outputs .stderr { background: var(--warn); padding: .5rem .75rem; border-radius: 4px; }
.outputs .error { background: var(--error); padding: .75rem 1rem; border-radius: 4px; max-height: none; }
.html, .figure, .picture { overflow-x: auto; }
.html:not(:has(> .framed)), .picture, .prose :has(> :is(img, svg)) { max-height: 60rem; overflow: auto; }
.prose > :is(img, svg) { max-height: 60rem; }
.framed { display: block; width: 100%; height: 20rem; max-height: 4000px; border: 0; color-scheme: light dark; }
.unshown { color: var(--quiet); font-size: .9rem; }
.hljs-keyword, .hljs-literal { color: var(--keyword); } .hljs-string, .hljs-regexp { color: var(--string); }
.hljs-number { color: var(--number); } .hljs-comment { color: var(--comment); font-style: italic; }
.hljs-title, .hljs-attr, .hljs-property { color: var(--name); } .hljs-built_in, .hljs-title.class_ { color: var(--type); }
.hljs-subst, .hljs-params { color: inherit; }
.ansi-bold { font-weight: 700; } .ansi-italic { font-style: italic; } .ansi-underline { text-decoration: underline; }
.ansi-dim { opacity: .7; } .ansi-strikethrough { text-decoration: line-through; }
.ansi-bright-black-fg { color: var(--quiet); }
${["red", "green", "yellow", "blue", "magenta", "cyan"]
  .map((colour) => `.ansi-${colour}-fg, .ansi-bright-${colour}-fg { color: var(--${colour}); }`)
  .join("\n")}
@media print {
  :root { --text: #000; --quiet: #444; --paper: #fff; --code: #f5f6f8; --line: #ccc; --accent: #000; --red: #900;
    --error: #fff; --warn: #fff; --keyword: #8a2d7c; --string: #1d6b2f; --number: #9a4a00; --comment: #5c6773;
    --name: #0757ae; --type: #7a4d00; --blue: #0757ae; --green: #1d6b2f; --yellow: #7a5b00; --magenta: #8a2d7c; --cyan: #00636b; }
  body { font-size: 10.5pt; } .page { display: block; padding: 0; } nav, :is(h1, h2, h3, h4) > a[href^="#"]:last-child { display: none; }
  pre, .outputs pre { white-space: pre-wrap; }
  /* Paper cannot scroll, so whatever scrolls on a screen grows or wraps. */
  main :is(pre, div, p, table), .prose :has(> :is(img, svg)) { overflow: visible !important; max-height: none !important; }
  pre, th, td { overflow-wrap: anywhere; } th, td { padding-inline: .4em; white-space: normal !important; }
  .framed { max-height: none; }
  h1, h2, h3, h4 { break-after: avoid; } .figure, .picture, tr { break-inside: avoid; }
}
`;
