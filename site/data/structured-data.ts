import type { Language } from "@receipts/formats/site/languages.ts";
import type { BreadcrumbItem } from "./breadcrumbs.ts";

/** A page's machine-readable metadata. URLs are absolute. */
export type PageMetadata = {
  readonly kind: "website" | "article";
  readonly language: Language;
  readonly title: string;
  readonly description: string;
  readonly url: string;
  readonly image: string;
  readonly siteName: string;
  /** An article's date, such as `2026-11-30`. */
  readonly date?: string | undefined;
  /** An article's authors. A team is an organization, and anyone else is a person. */
  readonly authors: readonly { readonly name: string; readonly isTeam: boolean }[];
  readonly crumbs: readonly BreadcrumbItem[];
};

/** Returns a page's JSON-LD (schema.org). Escapes `<`, so that the text is safe inside a `<script>`. */
export function renderStructuredData(page: PageMetadata): string {
  const graph = [
    page.kind === "article" ? buildArticle(page) : buildWebPage(page),
    ...buildBreadcrumbList(page),
  ];
  return JSON.stringify({ "@context": "https://schema.org", "@graph": graph }).replaceAll(
    "<",
    "\\u003c",
  );
}

function buildArticle(page: PageMetadata): object {
  return {
    "@type": "BlogPosting",
    headline: page.title,
    description: page.description,
    inLanguage: page.language,
    mainEntityOfPage: page.url,
    image: page.image,
    datePublished: page.date,
    author: page.authors.map(({ name, isTeam }) => ({
      "@type": isTeam ? "Organization" : "Person",
      name,
    })),
    publisher: { "@type": "Organization", name: page.siteName },
  };
}

function buildWebPage({ title, description, language, url, siteName }: PageMetadata): object {
  return {
    "@type": "WebPage",
    name: title,
    description,
    inLanguage: language,
    url,
    isPartOf: { "@type": "WebSite", name: siteName },
  };
}

/** Returns the breadcrumb list. Omits steps without a link, because search engines require one. */
function buildBreadcrumbList({ crumbs, url, title }: PageMetadata): readonly object[] {
  const steps = crumbs.filter(({ link }) => link !== undefined);
  if (steps.length === 0) return [];
  const items = [...steps, { label: title, link: url }].map(({ label, link = "" }, index) => ({
    "@type": "ListItem",
    position: index + 1,
    name: label,
    item: new URL(link, url).href,
  }));
  return [{ "@type": "BreadcrumbList", itemListElement: items }];
}
