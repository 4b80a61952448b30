/** Metadata that the lab needs in addition to a diagram's HTML. */
export interface Diagram {
  /** Why the run made no (further) progress; null if it reached a result. */
  readonly outcome: string | null;
  /** Whether the run can be replayed with the reader's edits. */
  readonly isChangeable: boolean;
  /** The reader's edits to the run, one sentence each. */
  readonly changes?: readonly string[];
  /** An alternative SVG for narrow screens, if the diagram has one. */
  readonly narrow?: string;
}

export const diagramMime = "application/vnd.paxoslab.diagram+json";

/**
 * The inline script that adds tooltips, highlighting and keyboard navigation to a diagram. It runs unbundled, once for
 * each diagram. Where scripts are disabled, the browser shows its native tooltips instead.
 */
export const script = `
(()=>{
const scope=document.currentScript?.parentElement??document;
for(const svg of scope.querySelectorAll("svg.paxoslab-st:not([data-live])")){
svg.dataset.live="";
const tip=document.createElement("div");
tip.className="paxoslab-tip";tip.setAttribute("role","status");tip.hidden=true;
svg.parentElement.append(tip);
const own=svg.querySelector(":scope>title");
if(own){svg.setAttribute("aria-label",own.textContent+". Use the arrow keys to move between its items.");own.remove()}
svg.setAttribute("role","application");
svg.setAttribute("tabindex","0");
for(const title of [...svg.querySelectorAll("g>title")]){
title.parentElement.dataset.tip=title.textContent;title.remove();
}
const messages=[...svg.querySelectorAll("g.m[data-tip]")];
let lit=null,at=-1;
const show=(target,x,y)=>{
if(lit!==target){
lit?.classList.remove("lit");lit=target;
svg.classList.toggle("focus",!!target?.classList.contains("m"));
target?.classList.add("lit");
tip.hidden=!target;
if(target){const[first,...rest]=target.dataset.tip.split("\\n");
const head=document.createElement("strong");head.textContent=first;
tip.replaceChildren(head,...rest.map(words=>{const row=document.createElement("div");row.textContent=words;return row}))}
}
if(!target)return;
const frame=svg.parentElement.getBoundingClientRect();
const left=Math.min(Math.max(4,x-frame.left+14),Math.max(4,frame.width-tip.offsetWidth-6));
const below=y-frame.top+16;
const top=below+tip.offsetHeight>frame.height?Math.max(4,y-frame.top-tip.offsetHeight-12):below;
tip.style.left=left+"px";tip.style.top=top+"px";
};
svg.addEventListener("pointermove",event=>show(event.target.closest("[data-tip]"),event.clientX,event.clientY));
svg.addEventListener("pointerleave",()=>show(null));
svg.addEventListener("blur",()=>show(null));
svg.addEventListener("keydown",event=>{
const step={ArrowRight:1,ArrowDown:1,ArrowLeft:-1,ArrowUp:-1}[event.key];
if(event.key==="Escape"){at=-1;show(null);return}
if(!step||messages.length===0)return;
event.preventDefault();event.stopPropagation();
at=(at+step+messages.length)%messages.length;
const box=messages[at].getBoundingClientRect();
show(messages[at],box.left+box.width/2,box.top+box.height/2);
});
}
})();
`.trim();

export const tipStyle =
  ".paxoslab-figure{position:relative;overflow-x:auto}" +
  // Phones show no scroll bar, so the right edge fades out until the reader has scrolled to it.
  "@media screen{.paxoslab-figure{animation:paxoslab-more linear both;animation-timeline:scroll(self inline)}}" +
  "@keyframes paxoslab-more{0%,96%{mask-image:linear-gradient(to left,transparent,#000 2.5rem)}100%{mask-image:none}}" +
  // Scroll rather than shrink, which would make the labels unreadable.
  ".paxoslab-figure>svg{max-width:none!important}" +
  ".paxoslab-tip{position:absolute;z-index:9;pointer-events:none;max-width:340px;padding:7px 10px;border-radius:6px;" +
  "background:#20262e;color:#f3f5f7;font:12px/1.45 system-ui,sans-serif;box-shadow:0 3px 14px rgba(0,0,0,.35);" +
  "border:1px solid #4a535e}.paxoslab-tip strong{display:block;font-size:12.5px}.paxoslab-tip[hidden]{display:none}";
