import type { Language } from "@receipts/formats/site/languages.ts";
import type { LayoutMessages } from "../i18n/en/layout.ts";
import { pageLink } from "../i18n/links.ts";

/** One item of a breadcrumb trail. An item without a link has no page of its own. */
export type BreadcrumbItem = { readonly label: string; readonly link?: string };

/** Returns a breadcrumb trail that starts at the home page. */
export function buildBreadcrumbs(
  language: Language,
  messages: LayoutMessages,
  ...steps: readonly { readonly label: string; readonly path: string }[]
): readonly BreadcrumbItem[] {
  const home = { label: messages.home, path: "" };
  return [home, ...steps].map(({ label, path }) => ({ label, link: pageLink(language, path) }));
}
