import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
import{readFileSync as s}from"node:fs";function c(t){let n=i(t),[r,...e]=n.slice(n.lastIndexOf(")")+2).split(" ");return r==="Z"?void 0:e[18]}function i(t){try{return s(`/proc/${t}/stat`,"utf8")}catch{return""}}export{c as a};
