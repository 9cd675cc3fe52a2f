import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
function o(r,t,i){return`time="${i.toISOString().slice(0,19)}Z" level=${r} msg=${JSON.stringify(t)}`}var e=r=>t=>{process.stderr.write(`${o(r,t,new Date)}
`)},s={info:e("info"),warning:e("warning"),error:e("error"),fatal:e("fatal")},n=class extends Error{};export{s as a,n as b};
