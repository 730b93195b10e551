import type { Words } from "../language/english.ts";

/** What `receipts({ … })` in `astro.config.mjs` takes. */
export type Options = {
  /** The path of the integration's pages. Default: `receipts`. */
  readonly path?: string;
  /** The languages of the integration's pages. Default: the site's languages, or English. */
  readonly languages?: readonly string[];
  /** Words for other languages than English and Japanese, or other words for these, by language. */
  readonly words?: Readonly<Record<string, Partial<Words>>>;
  /** A layout of the site for its own pages, such as `./src/layouts/base.astro`; it is given `title`. */
  readonly layout?: string;
};
