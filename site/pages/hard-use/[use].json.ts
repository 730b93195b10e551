import type { APIContext } from "astro";
import { hardUses, hardUseText } from "../../data/hard-use.ts";

export function getStaticPaths() {
  return hardUses.map((use) => ({ params: { use } }));
}

/** Serves the checked-in file unchanged. The audit does not cover it. */
export function GET({ params }: APIContext): Response {
  const use = hardUses.find((each) => each === params["use"]);
  return use === undefined ? new Response(null, { status: 404 }) : new Response(hardUseText(use));
}
