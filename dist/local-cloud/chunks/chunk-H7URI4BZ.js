import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
var i=class extends Error{hint;constructor(t,s={}){super(t,s.cause===void 0?void 0:{cause:s.cause}),this.name="UserError",this.hint=s.hint}},c=n=>n instanceof Error?n.message:String(n),f=n=>n instanceof i?n.hint:void 0,g=n=>o(n,a);var o=(n,t)=>[...new Set(e(n).map(t))].join(`

`),e=n=>n instanceof AggregateError&&n.errors.length?n.errors.flatMap(e):[n];var u=(n,t)=>t?`${n}
\u2192 ${t}`:n;function a(n){return n instanceof i?u(n.message,n.hint):n instanceof Error&&"$fault"in n?`${"operation"in n?`AWS refused ${n.operation}: `:""}${n.name}: ${n.message}`:n instanceof Error?n.stack??n.message:String(n)}function d(n){if(n.length===1)throw n[0];if(n.length)throw new AggregateError(n)}export{i as a,c as b,f as c,g as d,d as e};
