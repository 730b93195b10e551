import { expect, test } from "vitest";
import { formatOnDemandWarning } from "./on-demand-pages.ts";

const page = {
  type: "page",
  origin: "project",
  isPrerendered: false,
  entrypoint: "a.mdx",
} as const;

test.for([
  ["a page without prerender", [page], /on demand: a.mdx\. /],
  ["seven such pages", Array(7).fill(page), /a.mdx and 2 more/],
  ["a prerendered page", [{ ...page, isPrerendered: true }], /^none$/],
  ["an API endpoint", [{ ...page, type: "endpoint" }], /^none$/],
  ["Astro's own route", [{ ...page, origin: "internal" }], /^none$/],
] as const)("the warning about on-demand pages, for %s", ([, routes, expected]) => {
  expect(formatOnDemandWarning(routes) ?? "none").toMatch(expected);
});
