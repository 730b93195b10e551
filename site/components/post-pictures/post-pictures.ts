import type { AstroComponentFactory } from "astro/runtime/server/index.js";
import EscrowPicture from "./escrow-picture.astro";
import LostUpdatePicture from "./lost-update-picture.astro";
import OutboxPicture from "./outbox-picture.astro";
import RebuildPicture from "./rebuild-picture.astro";

/** The still picture that accompanies a post in lists, by the post's slug. */
export const pictureBySlug: Readonly<Record<string, AstroComponentFactory | undefined>> = {
  "admission-without-locks": EscrowPicture,
  races: LostUpdatePicture,
  "the-append-only-ledger": RebuildPicture,
  "why-the-watermark": OutboxPicture,
};
