import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
import{a,b}from"./chunk-KMCBQRSX.js";import"./chunk-B7OO2QIT.js";import"./chunk-XY7QUVLB.js";export{b as faultOf,a as findRealAgent};
