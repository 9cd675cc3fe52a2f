import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
import{a,b}from"./chunk-Q77PLB7C.js";import"./chunk-52CECNIN.js";import"./chunk-XY7QUVLB.js";export{b as faultOf,a as findRealAgent};
