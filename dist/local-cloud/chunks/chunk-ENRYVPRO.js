import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
function l(e,m,r=0){let o=Math.max(0,...e.map(n=>n.length)),h=Array.from({length:o},(n,t)=>Math.max(r,m+Math.max(...e.map(a=>a[t]?.length??0)))),i=n=>n.map((t,a)=>a===n.length-1?t:t.padEnd(h[a]??0)).join("");return e.map(n=>`${i(n)}
`).join("")}export{l as a};
