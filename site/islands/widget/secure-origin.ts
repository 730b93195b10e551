import { secureOriginMessages } from "../../i18n/en/secure-origin.ts";
import { pageLanguage } from "./define.ts";

/** Explains what browsers block on an insecure page. Returns undefined on a secure one. */
export function getInsecureContextMessage(): string | undefined {
  if (globalThis.isSecureContext) return undefined;
  return secureOriginMessages[pageLanguage].insecure;
}
