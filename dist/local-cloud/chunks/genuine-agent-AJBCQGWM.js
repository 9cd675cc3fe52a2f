import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
import{a,b}from"./chunk-7XEJOHAG.js";import"./chunk-H7URI4BZ.js";import"./chunk-XY7QUVLB.js";export{b as faultOf,a as findGenuineAgent};
