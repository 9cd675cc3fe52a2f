import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
import{f as a,g as b}from"./chunk-4L7GTBWL.js";import"./chunk-LK654E6K.js";import"./chunk-T24CLHIF.js";import"./chunk-5EFLUNST.js";import"./chunk-3RJSZXF4.js";import"./chunk-4GJEGBFL.js";import"./chunk-XY7QUVLB.js";export{b as answer,a as runContainerd};
