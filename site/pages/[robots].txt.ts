import type { APIRoute } from "astro";
import { fileLink } from "../i18n/links.ts";

/** Generates robots.txt only if the site is at the root of its host, because crawlers look for it nowhere else. */
export function getStaticPaths() {
  return fileLink("") === "/" ? [{ params: { robots: "robots" } }] : [];
}

/** Allows all crawling and names the sitemap. */
export const GET: APIRoute = ({ site }) => {
  const sitemapUrl = new URL(fileLink("sitemap-index.xml"), site).href;
  return new Response(`User-agent: *\nAllow: /\nSitemap: ${sitemapUrl}\n`);
};
