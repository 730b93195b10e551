import type { AstroComponentFactory } from "astro/runtime/server/index.js";
import Forgeries from "./forgeries.astro";
import LockFreeAdmission from "./lock-free-admission.astro";
import RelayInterleavings from "./relay-interleavings.astro";
import Workbench from "./workbench.astro";

/** The interactive figure between a page's introduction and its text, by page path. */
export const heroByPath: Readonly<Record<string, AstroComponentFactory | undefined>> = {
  "blog/admission-without-locks": LockFreeAdmission,
  "demos/admission": Workbench,
  "blog/the-append-only-ledger": Forgeries,
  "blog/why-the-watermark": RelayInterleavings,
};
