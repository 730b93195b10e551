import { expect, test } from "vitest";
import { createSearch, getExcerpt } from "./search.ts";

const search = createSearch(
  Object.entries({
    "docs/a/": "Letting a debt go is a write-off.",
    "docs/b/": "Getting started takes a minute.",
    "docs/c/": "An entry may double the debt, and double it again in the next entry.",
    "docs/d/": "A double-entry ledger has a watermark, and many other things besides that one.",
    "docs/e/": "複式簿記の台帳です。",
    "docs/f/": "Deploying the site.",
  }).map(([address, text]) => ({ address, title: "", heading: "", text })),
);

test.for([
  [
    "an exact word returns only the pages that contain it, not those with similar words",
    "getting",
    ["b"],
    [],
    [],
  ],
  [
    "a phrase ranks the page that contains it above a page with the same words apart",
    "double-entry",
    ["d", "c"],
    [],
    [],
  ],
  [
    "a word that no page contains is dropped from the query",
    "ledger vitest",
    ["d"],
    ["vitest"],
    [],
  ],
  [
    "words that never occur in one section are reduced to the largest matching subset",
    "getting started ledger",
    ["b"],
    ["ledger"],
    [],
  ],
  ["a word finds its other forms", "deployed", ["f"], [], []],
  ["the start of a word finds it, although its stem is shorter", "deployi", ["f"], [], []],
  ["a misspelled word matches approximately", "wattermark", ["d"], [], ["wattermark"]],
  [
    "a Japanese phrase matches approximately if a page contains part of it",
    "複式簿記入門",
    ["e"],
    [],
    ["複式簿記入門"],
  ],
  [
    "a Japanese term finds an English page through its translation",
    "デプロイ",
    ["f"],
    [],
    ["デプロイ"],
  ],
  ["a question is searched by its subject", "What is a watermark?", ["d"], [], []],
  ["a Japanese question is searched by its subject", "複式簿記とは何ですか", ["e"], [], []],
  ["a query without any match returns no results", "zzz", [], ["zzz"], []],
  ["a query of only punctuation returns no results", "( *", [], [], []],
] as const)("search: %s", ([, query, pages, dropped, approximate]) => {
  const result = search(query);
  expect({
    ...result,
    sections: result.sections.map(({ address }) => address.split("/")[1]),
  }).toEqual({
    sections: pages,
    dropped,
    approximate,
  });
});

test("an excerpt begins and ends at word boundaries", () => {
  const text = "alpha bravo charlie delta echo foxtrot golf hotel india juliett";
  expect(getExcerpt(text, "Echo", 24)).toBe("…delta echo foxtrot golf…");
});

test.for([
  ["outbox", "blog/a/"],
  ["outbox.sql", "sources/outbox.sql/"],
] as const)("the first result for %s is %s", ([query, address]) => {
  const find = createSearch([
    { address: "sources/outbox.sql/", title: "outbox.sql", heading: "", text: "outbox" },
    { address: "blog/a/", title: "A relay", heading: "", text: "It reads outbox.sql in order." },
  ]);
  expect(find(query).sections[0]?.address).toBe(address);
});

test.for([
  ["add a post", "docs/guide/#adding-a-post"],
  ["model drift", "notes/replay/"],
  ["further reading", "demos/a/#further-reading"],
  ["outbox", "blog/translated/"],
] as const)(
  "among sections with similar words, the first result for %s is %s",
  ([query, address]) => {
    const find = createSearch([
      {
        address: "docs/guide/#adding-a-post",
        title: "",
        heading: "Adding a post",
        text: "Run it.",
      },
      {
        address: "blog/a/#b",
        title: "",
        heading: "Add a journal and post it",
        text: "Add a post.",
      },
      {
        address: "demos/a/#further-reading",
        title: "",
        heading: "Further reading",
        also: "model drift",
        text: "Model drift",
        isLinkList: true,
      },
      {
        address: "notes/replay/",
        title: "",
        heading: "",
        text: "Reading further finds model drift.",
      },
      {
        address: "docs/b/#c",
        title: "",
        heading: "コンシューマー",
        also: "outbox",
        text: "outbox",
      },
      {
        address: "blog/translated/",
        title: "アウトボックス",
        originalTitle: "Transactional outbox",
        heading: "",
        text: "リレー",
      },
    ]);
    expect(find(query).sections[0]?.address).toBe(address);
  },
);

test("a query that is a heading keeps its stop words", () => {
  const find = createSearch(
    ["evenly", "evenly why"].map((heading) => ({
      address: "docs/a/",
      title: "",
      heading,
      text: "",
    })),
  );
  expect(find("evenly why").sections.map(({ heading }) => heading)).toEqual(["evenly why"]);
});

test("the excerpt for a question shows its subject", () => {
  expect(getExcerpt("It is a relay.\nThe watermark rises.", "what is a watermark", 180)).toBe(
    "The watermark rises.",
  );
});

test("an excerpt omits the table rows above its match", () => {
  expect(getExcerpt("Command · Purpose\nmigrate · Upgrade a ledger", "upgrade", 180)).toBe(
    "migrate · Upgrade a ledger",
  );
});

test("the excerpt shows another form of the query's word", () => {
  expect(getExcerpt("It is a ledger.\nInstall it first.", "installation", 180)).toBe(
    "Install it first.",
  );
});

test.for([
  ["yichus deadlock", "docs/race/"],
  ["yichus headroom", "docs/admit/"],
  ["yichus interleave deadlock", "docs/interleave/"],
] as const)("the third result for %s is the quick start %s", ([query, quickStart]) => {
  const texts = { admit: "headroom", race: "deadlock", interleave: "a deadlock of models" };
  const find = createSearch(
    Object.entries(texts).flatMap(([manual, text]) =>
      ["", "a/", "b/", "c/"].map((page) => ({
        address: `docs/${manual}/${page}`,
        title: "",
        heading: "",
        text: page && text,
      })),
    ),
  );
  expect(find(query).sections.findIndex(({ address }) => address === quickStart)).toBe(2);
});
