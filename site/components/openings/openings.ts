import type { AstroComponentFactory } from "astro/runtime/server/index.js";
import Forgeries from "./forgeries.astro";
import NoLock from "./no-lock.astro";
import RelayOrders from "./relay-orders.astro";

/** The interactive figure between a page's introduction and its text, by page path. */
export const openings: Readonly<Record<string, AstroComponentFactory | undefined>> = {
  "blog/admission-without-locks": NoLock,
  "demos/admission": NoLock,
  "blog/the-append-only-ledger": Forgeries,
  "blog/why-the-watermark": RelayOrders,
};
