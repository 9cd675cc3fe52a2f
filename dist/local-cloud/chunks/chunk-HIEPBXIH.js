import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
var e=/\/(hardened-traefik|nginx-ingress-controller):/;function t(r){return Number(/^v1\.(\d+)/.exec(r)?.[1])<36?"ingress-nginx":"traefik"}export{e as a,t as b};
