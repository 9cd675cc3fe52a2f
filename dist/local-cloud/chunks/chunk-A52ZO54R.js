import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
import{a as t}from"./chunk-QBENJRGB.js";var r=n=>t(()=>JSON.parse(n));export{r as a};
