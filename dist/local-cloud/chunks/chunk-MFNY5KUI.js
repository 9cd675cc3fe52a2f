import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
import{b as r,c as e}from"./chunk-4ZDA5JG4.js";import{a as i}from"./chunk-7AOSFKWS.js";import{join as p}from"node:path";function c(){let t=n=>p(i.tls,n);return e(r("https://127.0.0.1:6443",t("server-ca.crt"),t("client-admin.crt"),t("client-admin.key")))}export{c as a};
