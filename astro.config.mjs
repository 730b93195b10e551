import { unified } from "@astrojs/markdown-remark";
import mdx from "@astrojs/mdx";
import sitemap from "@astrojs/sitemap";
import { defineConfig, passthroughImageService } from "astro/config";
import remarkCjkFriendly from "remark-cjk-friendly";
import { thirdPartyNotices } from "./scripts/pages/third-party-notices.ts";
import { contentSecurityPolicy } from "./site/build/content-security-policy.ts";
import { databaseFiles } from "./site/build/database/database-files.ts";
import { feeds } from "./site/build/feeds.ts";
import { noEvaluation } from "./site/build/no-evaluation.ts";
import { searchIndex } from "./site/build/search-index.ts";
import { socialCards } from "./site/build/social-cards.ts";
import { withoutRemarks } from "./site/build/without-remarks.ts";
import { codeLanguages, codeTheme, codeTransformers } from "./site/highlight/code.ts";
import { componentPositions } from "./site/markdown/component-positions.ts";
import { figureOrigins } from "./site/markdown/figure-origins.ts";
import { readingTime } from "./site/markdown/reading-time.ts";
import { receiptsAfterSentences } from "./site/markdown/receipts-after-sentences.ts";
import { scrollableTables } from "./site/markdown/scrollable-tables.ts";
import { typedFigures } from "./site/markdown/typed-figures.ts";

// A build that is not told where it will live still has to write absolute addresses into the sitemap;
// `.example` is reserved for exactly that.
const site = process.env.RECEIPTS_SITE ?? "https://receipts.example";
const base = (process.env.RECEIPTS_BASE ?? "/").replace(/\/*$/, "/");
const doors = ["", "404/", "en/hard-use/", "ja/hard-use/"].map(
  (path) => new URL(`${base}${path}`, site).href,
);

/** What is done to scripts of ours and of others, for pages and for workers. */
const forBrowsers = () => [noEvaluation(), withoutRemarks()];

export default defineConfig({
  srcDir: "./site",
  publicDir: "./site/public",
  site,
  base,
  i18n: {
    locales: ["en", "ja"],
    defaultLocale: "en",
    routing: { prefixDefaultLocale: true, redirectToDefaultLocale: false },
  },
  integrations: [
    mdx(),
    sitemap({
      i18n: { defaultLocale: "en", locales: { en: "en", ja: "ja" } },
      // Pages that only lead elsewhere are not listed.
      filter: (address) => !doors.includes(address),
    }),
    feeds(),
    searchIndex(),
    socialCards(),
    databaseFiles({ events: "content/demos/ledger/kyoto/events.json" }),
    thirdPartyNotices(),
    contentSecurityPolicy(),
  ],
  markdown: {
    processor: unified({
      remarkPlugins: [
        remarkCjkFriendly,
        typedFigures,
        componentPositions,
        receiptsAfterSentences,
        figureOrigins,
        readingTime,
      ],
      rehypePlugins: [scrollableTables],
    }),
    shikiConfig: {
      langs: codeLanguages,
      theme: codeTheme,
      transformers: codeTransformers,
      wrap: null,
    },
  },
  // Images are published unchanged. To convert them, remove the workspace scripts/dependencies/sharp too.
  image: { service: passthroughImageService() },
  build: { inlineStylesheets: "never" },
  devToolbar: { enabled: false },
  vite: { plugins: forBrowsers(), worker: { format: "es", plugins: forBrowsers } },
});
