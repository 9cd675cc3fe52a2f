import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
import{a,b}from"./chunk-JXZ7UOQM.js";import"./chunk-I6M5ZKP7.js";import"./chunk-XY7QUVLB.js";export{b as faultOf,a as findGenuineAgent};
