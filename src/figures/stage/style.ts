/** The look of the stage's drawings. The player's style sheet, or a still picture, defines the colours. */
export const stageStyle = `
.drawing{overflow:visible;font-size-adjust:ch-width .51;text-rendering:geometricPrecision}
.drawing text{fill:currentColor}
.drawing .mid{text-anchor:middle}.drawing .end{text-anchor:end}.drawing .bold{font-weight:650}.drawing .aside{font-style:italic}
.drawing .dim{fill:var(--soft)}.drawing .inverse{fill:var(--ground)}.drawing .alarm{fill:var(--bad)}
.drawing .tinted{fill:color-mix(in oklab,currentColor 15%,var(--hue))}
.hue-1{--hue:color-mix(in srgb,currentColor 72%,var(--ground))}
.hue0{--hue:var(--value-0)}.hue1{--hue:var(--value-1)}.hue2{--hue:var(--value-2)}
.hue3{--hue:var(--value-3)}.hue4{--hue:var(--value-4)}.hue5{--hue:var(--value-5)}
.shield{fill:currentColor}.solid,.tip{fill:var(--hue)}.hollow{fill:none;stroke:var(--hue);stroke-width:.14}
.empty{fill:none;stroke:var(--soft);stroke-width:.8;stroke-dasharray:3 2.5}
.tint,.entry{fill:color-mix(in srgb,var(--hue) 14%,var(--ground))}
.entry{stroke:var(--hue);stroke-width:1.3}.entry.expected{fill:none;stroke-dasharray:3 2}.entry.committed{fill:var(--hue)}
.outline{fill:var(--ground);stroke:color-mix(in srgb,currentColor 38%,var(--ground));stroke-width:1.2}
.outline.leader{stroke:currentColor;stroke-width:2}.outline.yours{stroke:var(--blue);stroke-width:2.2}
.outline.unknown{fill:color-mix(in srgb,currentColor 4%,var(--ground));stroke-dasharray:5 4}
.you-tab{fill:var(--blue)}.outline.crashed{stroke:var(--bad);stroke-dasharray:5 4}
.plate{fill:color-mix(in srgb,currentColor 7%,var(--ground))}.tray{fill:var(--sunk)}
.fresh>rect{fill:color-mix(in srgb,#ffc400 22%,var(--ground))}.fresh>.dim{fill:currentColor;font-weight:650}
.blamed>rect{fill:color-mix(in srgb,var(--bad) 10%,var(--ground));stroke:var(--bad);stroke-width:2}
.track{stroke:var(--soft);stroke-width:1.4;stroke-dasharray:.1 6;stroke-linecap:round}
.wire{fill:none;stroke:color-mix(in srgb,var(--hue) 38%,var(--ground));stroke-width:1.6}
.paper{fill:color-mix(in srgb,var(--hue) 6%,var(--ground));stroke:var(--hue);stroke-width:1.4}
.hue-1>.paper{fill:var(--ground)}
.shade{fill:#0003}
.icon{fill:none;stroke:currentColor;stroke-width:2.2;stroke-linecap:round}
.pill.waiting:not(.is-crash){--word:var(--ground)}.pill.waiting:not(.is-crash)>.paper{fill:currentColor;stroke:none}
.pill .word{fill:var(--word,currentColor)}.pill .icon{stroke:var(--word,currentColor)}
.received>.paper{fill:color-mix(in srgb,var(--good) 11%,var(--ground));stroke:none}
:is(.stale,.past,.lost)>.paper{fill:var(--ground);stroke:color-mix(in srgb,currentColor 30%,var(--ground));stroke-width:1}
:is(.stale,.lost)>.paper{stroke-dasharray:4 3}:is(.stale,.past,.lost)>.content>g{opacity:.6}
:is(.stale,.past,.lost) .word{fill:var(--soft);font-weight:400}
.refused>.paper{fill:color-mix(in srgb,var(--bad) 9%,var(--ground));stroke:var(--bad)}.strike{stroke:var(--bad)}
.slip,.pill{--tone:color-mix(in srgb,currentColor 66%,var(--ground))}
.received,.event{--tone:var(--good)}.refused,.lost,.mistake,.fault{--tone:var(--bad)}.hint,.insight{--tone:var(--moment)}
.tag>rect,.remark>path,.remark>text{fill:var(--tone)}.halo{fill:none;stroke:var(--tone);stroke-width:3}
.remark>rect{fill:color-mix(in srgb,var(--tone) 8%,var(--ground));stroke:var(--tone);stroke-width:1.2}`;
