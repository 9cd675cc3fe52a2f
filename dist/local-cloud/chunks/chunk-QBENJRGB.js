import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
function e(t){try{return t()}catch{return}}export{e as a};
