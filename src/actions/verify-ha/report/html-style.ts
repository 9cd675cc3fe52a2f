// `light-dark` follows the browser's setting. Prints are always light, with all details open.
export const STYLE = `
:root{color-scheme:light dark;--dim:light-dark(#59636e,#9198a1);--line:light-dark(#d1d9e0,#3d444d);--card:light-dark(#f6f8fa,#151b23);
--pass:light-dark(#187534,#3fb950);--fail:light-dark(#c11f2a,#f85149);--warn:light-dark(#8a5c00,#d29922);--skip:var(--dim)}
*{box-sizing:border-box}
body{font:15px/1.5 system-ui,sans-serif;max-width:70rem;margin:auto;padding:1rem;overflow-wrap:anywhere;background:light-dark(#fff,#0d1117);color:light-dark(#1f2328,#f0f6fc)}
h1{font-size:1.7rem;line-height:1.25;margin:0}h2{font-size:1.2rem;margin:2rem 0 .6rem}h3,h4{font-size:1rem;margin:0}
p,ul,ol,dl,pre{margin:.3rem 0}ul{list-style:none;padding:0}
header{border-left:.5rem solid var(--c);border-radius:6px;padding:.8rem 1rem;background:color-mix(in srgb,var(--c) 10%,transparent)}
small,.dim,dt{color:var(--dim)}
b.mark{color:var(--c);display:inline-block;min-width:1em}
.pass{--c:var(--pass)}.fail{--c:var(--fail)}.warn{--c:var(--warn)}.skip{--c:var(--skip)}
.card,details{border:1px solid var(--line);border-radius:6px;padding:.6rem .8rem;margin:.5rem 0}
.card{background:var(--card)}
.problem{border-left:4px solid var(--c)}
.grid{display:grid;gap:.6rem;grid-template-columns:repeat(auto-fit,minmax(min(13rem,100%),1fr))}
.grid>*{margin:0}
.grid ul{display:grid;gap:0 .5rem;grid-template-columns:repeat(auto-fill,minmax(min(15rem,100%),1fr))}
.server,.agent{border:1px solid var(--line);border-radius:4px;padding:.2rem .5rem;margin:.3rem 0;background:light-dark(#fff,#0d1117)}
.server{border-left:4px solid light-dark(#0969da,#4493f8)}
.part{display:flex;flex-wrap:wrap;align-items:center;gap:0 .5rem;border-top:1px solid var(--line)}
.part p{width:20rem}.lost{color:var(--fail);border:1px dashed}
li small{display:block}
summary{cursor:pointer}summary:hover b{text-decoration:underline}:focus-visible{outline:3px solid light-dark(#0969da,#4493f8);outline-offset:1px}
.check{margin:.25rem 0}.check summary{display:grid;grid-template-columns:1.3em 9rem 1fr 8rem 3.5rem 1em;gap:0 .4rem;align-items:baseline}
.check summary>small{text-align:right}
.check summary:after{content:'▸';color:var(--dim);text-align:right}.check[open] summary:after{content:'▾'}
.time{align-self:center;height:.5rem;background:var(--line);border-radius:3px}
.time i{display:block;height:100%;min-width:3px;border-radius:3px;background:var(--c)}
pre{white-space:pre-wrap;font:12px/1.5 ui-monospace,monospace}
dl{display:grid;gap:.6rem 1.5rem;grid-template-columns:repeat(auto-fill,minmax(min(15rem,100%),1fr));margin:.8rem 0}dd{margin:0;font-size:1.3rem;line-height:1.3}dd small{display:block;font-size:.8rem}
svg{display:block;width:100%;height:4rem;border-bottom:1px solid var(--line)}
path{fill:var(--c)}.outage{fill:var(--fail);opacity:.2}.event{stroke:currentColor;vector-effect:non-scaling-stroke}
.marks{position:relative;height:1.3rem;font-size:.75rem;overflow:hidden}
.marks span{position:absolute;min-width:1.3em;height:100%;padding-left:2px;overflow:hidden;white-space:nowrap;text-overflow:ellipsis;border-left:1px solid;background:var(--line)}
.axis{display:flex;justify-content:space-between}
.scroll{overflow-x:auto}
table{border-collapse:collapse}td,th{border:1px solid var(--line);padding:.15rem .4rem;text-align:center;font-weight:400}
th:first-child{text-align:right;white-space:nowrap}thead th{vertical-align:bottom}thead span{writing-mode:vertical-rl}
td.pass,td.fail,td.warn{color:var(--c);background:color-mix(in srgb,var(--c) 15%,transparent)}
.paths{overflow-wrap:normal}.paths thead th{font-size:.75rem;text-align:center;white-space:normal}.paths tbody th{white-space:normal;min-width:7rem}
.start{width:100%;overflow-wrap:normal}.start i{display:block;background:oklch(.68 .13 var(--hue))}.start thead i{height:.3rem;margin-bottom:.2rem}
.start .bar{width:40%;min-width:12rem}.bar div{display:flex;height:.8rem}
@media(max-width:45rem){dl{grid-template-columns:1fr 1fr}.check summary{grid-template-columns:1.3em 1fr 3.5rem 1em}.check summary>:nth-child(3){grid-area:2/2/3/5}.time,.bars{display:none}}
@media print{:root{color-scheme:light;font-size:12px}body{max-width:none;padding:0;font-size:11px;print-color-adjust:exact}pre{font-size:10px}::details-content{content-visibility:visible;block-size:auto}.check summary:after{content:''}.card,summary,svg{break-inside:avoid}}
`
