import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
var i=class extends Error{code;hint;brief;constructor(t,e={}){super(t,e.cause===void 0?void 0:{cause:e.cause}),this.name="UserError",this.code=e.code,this.hint=e.hint,this.brief=e.brief}},c=n=>n instanceof Error?n.message:String(n),a=n=>n instanceof i?n.hint:void 0,g=n=>o(n,u);var o=(n,t)=>[...new Set(s(n).map(t))].join(`

`),s=n=>n instanceof AggregateError&&n.errors.length?n.errors.flatMap(s):[n];var f=(n,t)=>t?`${n}
\u2192 ${t}`:n;function u(n){return n instanceof i?f(n.message,n.hint):n instanceof Error&&"$fault"in n?`${"operation"in n?`AWS refused ${n.operation}: `:""}${n.name}: ${n.message}`:n instanceof Error?n.stack??n.message:String(n)}function r(n){if(n.length===1)throw n[0];if(n.length)throw new AggregateError(n)}export{i as a,c as b,a as c,g as d,r as e};
