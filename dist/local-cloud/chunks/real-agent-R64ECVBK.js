import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
import{a,b}from"./chunk-QDUWBQTS.js";import"./chunk-TJ75WYUU.js";import"./chunk-XY7QUVLB.js";export{b as faultOf,a as findRealAgent};
