import type { APIContext } from "astro";
import { loadSpinModels } from "../../data/benchmark.ts";

export function getStaticPaths() {
  return loadSpinModels().map(({ name, text }) => ({
    params: { model: name.replace(/\.pml$/, "") },
    props: { text },
  }));
}

/** Serves a Promela model unchanged, so that a reader can give it to SPIN. */
export function GET({ props }: APIContext<{ text: string }>): Response {
  return new Response(props.text);
}
