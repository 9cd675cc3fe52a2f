import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
import{f as a,g as b}from"./chunk-GNYUWOKD.js";import"./chunk-HVDW6N7X.js";import"./chunk-7AOSFKWS.js";import"./chunk-JPZC5YMG.js";import"./chunk-O2TTJDDR.js";import"./chunk-K5H4BK2C.js";import"./chunk-XY7QUVLB.js";export{b as answer,a as runContainerd};
