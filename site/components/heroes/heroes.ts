import type { AstroComponentFactory } from "astro/runtime/server/index.js";
import RebuildBalances from "../rebuild-balances.astro";
import HotAccount from "./hot-account.astro";
import LastTicket from "./last-ticket.astro";
import LostEvent from "./lost-event.astro";
import Workbench from "./workbench.astro";

/** The figure between a page's introduction and its text, by page path. */
export const heroByPath: Readonly<Record<string, AstroComponentFactory | undefined>> = {
  "blog/admission-without-locks": HotAccount,
  "demos/admission": Workbench,
  "blog/races": LastTicket,
  "blog/the-append-only-ledger": RebuildBalances,
  "blog/why-the-watermark": LostEvent,
};
