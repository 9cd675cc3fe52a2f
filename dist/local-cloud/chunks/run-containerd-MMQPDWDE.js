import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
import{f as a,g as b}from"./chunk-TT2DUWPN.js";import"./chunk-HVDW6N7X.js";import"./chunk-7AOSFKWS.js";import"./chunk-JPZC5YMG.js";import"./chunk-JSSQXIJ7.js";import"./chunk-63HETWN6.js";import"./chunk-XY7QUVLB.js";export{b as answer,a as runContainerd};
