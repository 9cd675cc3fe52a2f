import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
import{a as e}from"./chunk-QBENJRGB.js";import{readFileSync as i}from"node:fs";function a(n){let t=e(()=>i(`/proc/${n}/stat`,"utf8"))??"",[r,...s]=t.slice(t.lastIndexOf(")")+2).split(" ");return r==="Z"?void 0:s[18]}export{a};
