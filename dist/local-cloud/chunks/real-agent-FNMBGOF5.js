import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
import{a,b}from"./chunk-HPPC5I65.js";import"./chunk-JC3MB4EO.js";import"./chunk-XY7QUVLB.js";export{b as faultOf,a as findRealAgent};
