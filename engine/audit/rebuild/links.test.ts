import { expect, test } from "vitest";
import { listLinks } from "./links.ts";
import type { Rebuild } from "./rebuild.ts";

/** Returns the parts of a rebuild that `listLinks` uses, for a site with one file. */
function createRebuild(name: string, text: string): Rebuild {
  return {
    digests: new Map([[name, ""]]),
    copy: { read: async () => Buffer.from(text) },
    record: { facts: {} },
  } as unknown as Rebuild;
}

test.for([
  [
    "index.html",
    '<img srcset="chart.png, a,b.svg 2x,c.svg 3x">',
    ["chart.png", "a,b.svg", "c.svg"],
  ],
  ["index.html", '<link imagesrcset="chart.png 1x,c.svg 3x">', ["chart.png", "c.svg"]],
  ["index.html", '<video src="chart.png" poster="p.png">', ["chart.png", "p.png"]],
  ["index.html", '<object data="o.svg">', ["o.svg"]],
  ["index.html", '<form action="find">', ["find"]],
  ["index.html", '<meta http-equiv="Refresh" content="0; URL=next">', ["next"]],
  ["index.html", '<base href="/post/"><a href="next">', ["post/next"]],
  ["index.html", '<p style="background: url(&quot;b.png&quot;)">url(c.png)', ["b.png"]],
  ["a/s.css", '@import "b.css";', ["a/b.css"]],
  ["a/s.css", "p { background: URL( ../b.png ) } /* url(c.png) */", ["b.png"]],
  ["a/s.css", "@font-face { src: url(data:,a), url('b (1).woff2') }", ["a/b (1).woff2"]],
  ["a/p.svg", '<svg><image xlink:href="b.png"/></svg>', ["a/b.png"]],
  ["a/p.svg", "<svg><style>@import url(b.css);</style></svg>", ["a/b.css"]],
] as const)("%s with %s links to %j", async ([name, text, addresses]) => {
  const links = await listLinks("https://site.example/", createRebuild(name, text));
  expect(links.map(({ address }) => address)).toEqual(addresses);
});
