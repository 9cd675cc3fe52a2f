import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
var i=class extends Error{code;hint;brief;concerns;places;faults;constructor(t,e={}){super(t,e.cause===void 0?void 0:{cause:e.cause}),this.name="UserError",this.code=e.code,this.hint=e.hint,this.brief=e.brief,this.concerns=e.concerns,this.places=e.places??[],this.faults=e.faults??[]}},c=n=>n instanceof Error?n.message:String(n),f=n=>n instanceof i?n.hint:void 0;var u=n=>r(n,o);var r=(n,t)=>[...new Set(s(n).map(t))].join(`

`),s=n=>n instanceof AggregateError&&n.errors.length?n.errors.flatMap(s):[n];var a=(n,t)=>t?`${n}
\u2192 ${t}`:n;function o(n){return n instanceof i?a(n.message,n.hint):n instanceof Error&&"$fault"in n?`${"operation"in n?`AWS refused ${n.operation}: `:""}${n.name}: ${n.message}`:n instanceof Error?n.stack??n.message:String(n)}function d(n){if(n.length===1)throw n[0];if(n.length)throw new AggregateError(n)}export{i as a,c as b,f as c,u as d,d as e};
