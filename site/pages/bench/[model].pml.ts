import type { APIContext } from "astro";
import { spinModels } from "../../data/benchmark.ts";

export function getStaticPaths() {
  return spinModels().map(({ name, text }) => ({
    params: { model: name.replace(/\.pml$/, "") },
    props: { text },
  }));
}

/** Serves a Promela model unchanged, so that a reader can give it to SPIN. */
export function GET({ props }: APIContext<{ text: string }>): Response {
  return new Response(props.text);
}
