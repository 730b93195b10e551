import { expect, test } from "vitest";
import { parseArticle } from "./article.ts";

const page = `<!doctype html><html><head>
<link rel="canonical" href="https://a.example/x/en/blog/p/">
<meta name="description" content="What it says: a > b &amp; c"><meta name="author" content="A"><meta name="author" content="B"><meta property="og:title" content="Title">
</head><body><main><article class="prose"><h1>Title</h1>
<p class="dateline"><time datetime="2026-11-30">30 November</time></p>
<p onclick="x()">See <a class="listed" href="../q/#z">this</a>.</p>
<script>alert(1)</script><rerun-here></rerun-here><img src="/x/i.png" alt="i > j"></article></main></body></html>`;

test("converts a built post to a feed article with absolute links and no scripts", () => {
  const { html, ...rest } = parseArticle(page);
  expect(rest).toEqual({
    title: "Title",
    description: "What it says: a > b & c",
    url: "https://a.example/x/en/blog/p/",
    date: "2026-11-30",
    authors: ["A", "B"],
  });
  expect(html).toContain('<p>See <a href="https://a.example/x/en/blog/q/#z">this</a>.</p>');
  expect(html).toContain('<img src="https://a.example/x/i.png" alt="i &gt; j">');
  expect(html).not.toMatch(/script|rerun-here|onclick|dateline|<h1/);
});

test("throws for a post page that has no date element", () => {
  expect(() => parseArticle(page.replace("<time", "<b"))).toThrow("a post without time");
});
