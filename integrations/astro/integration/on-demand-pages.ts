import type { IntegrationResolvedRoute } from "astro";

type Route = Pick<IntegrationResolvedRoute, "type" | "origin" | "isPrerendered" | "entrypoint">;

/** Further pages are only counted. */
const namedPagesMax = 5;

/** Returns a warning if a server renders some of the project's pages, which are then not among the published files. */
export function formatOnDemandWarning(routes: readonly Route[]): string | undefined {
  const pages = routes
    .filter(
      ({ type, origin, isPrerendered }) =>
        type === "page" && origin === "project" && !isPrerendered,
    )
    .map(({ entrypoint }) => entrypoint);
  if (pages.length === 0) return undefined;
  const more = pages.length > namedPagesMax ? ` and ${pages.length - namedPagesMax} more` : "";
  return `The audit does not cover pages that are rendered on demand: ${pages.slice(0, namedPagesMax).join(", ")}${more}. If one shows a result, add \`export const prerender = true\` to it.`;
}
