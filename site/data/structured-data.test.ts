import { expect, test } from "vitest";
import { renderStructuredData } from "./structured-data.ts";

const page = {
  kind: "article",
  language: "en",
  title: "A </script><b>title",
  description: "d",
  url: "https://a.example/en/blog/p/",
  image: "https://a.example/c.png",
  siteName: "S",
  date: "2026-11-30",
  authors: [
    { name: "A. Writer", isTeam: false },
    { name: "The team", isTeam: true },
  ],
  crumbs: [{ label: "Home", link: "/en/" }, { label: "Engineering" }],
} as const;

test("escapes a title so that it cannot close the script element, without changing the parsed data", () => {
  const text = renderStructuredData(page);
  expect(text).not.toContain("<");
  expect(JSON.parse(text)["@graph"][0]).toMatchObject({
    "@type": "BlogPosting",
    headline: page.title,
    datePublished: "2026-11-30",
    author: [
      { "@type": "Person", name: "A. Writer" },
      { "@type": "Organization", name: "The team" },
    ],
  });
});

test("gives every breadcrumb an absolute URL, and omits those without a page", () => {
  const [, trail] = JSON.parse(renderStructuredData(page))["@graph"];
  expect(trail.itemListElement.map(({ item }: { item: string }) => item)).toEqual([
    "https://a.example/en/",
    "https://a.example/en/blog/p/",
  ]);
});
