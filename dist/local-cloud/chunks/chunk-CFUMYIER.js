import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
var e=o=>o.split(".").reduce((r,t)=>r*256+Number(t),0),s=o=>[24,16,8,0].map(r=>Math.floor(o/2**r)%256).join(".");export{e as a,s as b};
