import type { APIContext } from "astro";
import { readStressTestText, stressTestKinds } from "../../data/stress-tests.ts";

/** Returns one route for each kind of stress test. The `use` parameter is the kind. */
export function getStaticPaths() {
  return stressTestKinds.map((kind) => ({ params: { use: kind } }));
}

/** Serves the checked-in results of one kind of stress test unchanged. The audit does not cover these files. */
export function GET({ params }: APIContext): Response {
  const kind = stressTestKinds.find((candidate) => candidate === params["use"]);
  return kind === undefined
    ? new Response(null, { status: 404 })
    : new Response(readStressTestText(kind));
}
