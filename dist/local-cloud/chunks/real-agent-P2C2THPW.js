import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
import{a,b}from"./chunk-32W7TPCB.js";import"./chunk-APWQYYTN.js";import"./chunk-XY7QUVLB.js";export{b as faultOf,a as findRealAgent};
