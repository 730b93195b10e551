import mdx from "@astrojs/mdx";
import receipts from "@receipts/astro";
import { defineConfig } from "astro/config";

export default defineConfig({
  integrations: [mdx(), receipts({ layout: "./src/layouts/page.astro" })],
  markdown: {
    shikiConfig: {
      themes: { light: "github-light", dark: "github-dark" },
      defaultColor: "light-dark()",
    },
  },
  // The bundler would warn about a directive that Astro itself adds to each MDX post.
  vite: { build: { rolldownOptions: { checks: { moduleLevelDirective: false } } } },
});
