import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
var s=class extends Error{hint;constructor(t,i={}){super(t,i.cause===void 0?void 0:{cause:i.cause}),this.name="UserError",this.hint=i.hint}},a=n=>n instanceof Error?n.message:String(n),f=n=>n instanceof s?n.hint:void 0,g=n=>o(n,c);var o=(n,t)=>[...new Set(e(n).map(t))].join(`

`),e=n=>n instanceof AggregateError&&n.errors.length?n.errors.flatMap(e):[n];var u=(n,t)=>t?`${n}
\u2192 ${t}`:n;function c(n){return n instanceof s?u(n.message,n.hint):n instanceof Error&&"$fault"in n?`${n.name}: ${n.message}`:n instanceof Error?n.stack??n.message:String(n)}function r(n){if(n.length===1)throw n[0];if(n.length)throw new AggregateError(n)}export{s as a,a as b,f as c,g as d,r as e};
