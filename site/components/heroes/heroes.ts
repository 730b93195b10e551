import type { AstroComponentFactory } from "astro/runtime/server/index.js";
import Forgeries from "./forgeries.astro";
import LockFreeAdmission from "./lock-free-admission.astro";
import RelayInterleavings from "./relay-interleavings.astro";

/** The interactive figure between a page's introduction and its text, by page path. */
export const heroByPath: Readonly<Record<string, AstroComponentFactory | undefined>> = {
  "blog/admission-without-locks": LockFreeAdmission,
  "demos/admission": LockFreeAdmission,
  "blog/the-append-only-ledger": Forgeries,
  "blog/why-the-watermark": RelayInterleavings,
};
