import { readFileSync } from "node:fs";
import { mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { languages } from "@receipts/formats/site/languages.ts";
import { renderAsync } from "@resvg/resvg-js";
import type { AstroIntegration } from "astro";
import { decodeHTMLStrict } from "entities";
import subsetFont from "subset-font";
import { renderCard, type SocialCard } from "../cards/card.ts";
import { buildScenes } from "../cards/scenes.ts";
import { cached } from "./cache.ts";

const fontFileSpecifiers = [
  "@fontsource-variable/source-serif-4/files/source-serif-4-latin-wght-normal.woff2",
  "@fontsource/jetbrains-mono/files/jetbrains-mono-latin-400-normal.woff2",
  "@fontsource/zen-antique/files/zen-antique-japanese-400-normal.woff2",
];

/**
 * Returns an Astro integration that renders a social card PNG for every page whose `og:image` names a card of its own.
 * The card shows either the page's title or an illustration of its main result. Only fonts from npm packages are used,
 * so every machine renders the same image.
 */
export function socialCards(): AstroIntegration {
  return {
    name: "social-cards",
    hooks: {
      "astro:build:done": async ({ dir }) => {
        const directory = fileURLToPath(dir);
        const cards = new Map<string, SocialCard>();
        for (const language of languages) {
          const languageDirectory = path.join(directory, language);
          for (const name of (await readdir(languageDirectory, { recursive: true })).sort()) {
            if (!name.endsWith(".html")) continue;
            const card = parseCard(
              await readFile(path.join(languageDirectory, name), "utf8"),
              language,
            );
            // Pages without a card of their own share the home page's card.
            if (card !== undefined && (card.isOwnCard || !cards.has(card.name)))
              cards.set(card.name, card.card);
          }
          addScenes(cards, language);
        }
        await renderCards(cards, directory);
      },
    },
  };
}

/** Illustrates the cards of one language that have a scene. */
function addScenes(cards: Map<string, SocialCard>, language: SocialCard["language"]): void {
  const own = [...cards].filter(([, card]) => card.language === language);
  const getName = (file: string) => path.basename(file, ".png");
  const scenes = buildScenes(
    own.map(([file]) => getName(file)),
    language,
    (name) => readFileSync(new URL(`../../artifacts/${name}`, import.meta.url), "utf8"),
  );
  for (const [file, card] of own) cards.set(file, { ...card, scene: scenes.get(getName(file)) });
}

function parseCard(html: string, language: SocialCard["language"]) {
  const image = /<meta property="og:image" content="[^"]*\/(cards\/[^"]+)"/.exec(html)?.[1];
  const title = /<meta property="og:title" content="([^"]*)"/.exec(html)?.[1];
  if (image === undefined || title === undefined) return undefined;
  const isOwnCard =
    !image.endsWith("/home.png") ||
    new RegExp(`<meta property="og:url" content="[^"]*/${language}/"`).test(html);
  return {
    name: image,
    isOwnCard,
    card: { title: decodeHTMLStrict(title), language, scene: undefined },
  };
}

async function renderCards(
  cards: ReadonlyMap<string, SocialCard>,
  directory: string,
): Promise<void> {
  const svgs = [...cards].map(([name, card]) => [name, renderCard(card)] as const);
  const rendererSource = await readFile(new URL(import.meta.url));
  const fontDirectory = createTemporaryDirectory(path.join(tmpdir(), "card-fonts-"));
  let fontFiles: Promise<string[]> | undefined;
  const renderPng = async (svg: string) => {
    fontFiles ??= writeFonts(fontDirectory, svgs.map(([, svgSource]) => svgSource).join(""));
    const font = {
      fontFiles: await fontFiles,
      loadSystemFonts: false,
      defaultFontFamily: "Source Serif 4",
    };
    return (await renderAsync(svg, { font })).asPng();
  };
  try {
    await Promise.all(
      svgs.map(async ([name, svg]) => {
        await mkdir(path.dirname(path.join(directory, name)), { recursive: true });
        await writeFile(
          path.join(directory, name),
          await cached([rendererSource, svg], () => renderPng(svg)),
        );
      }),
    );
  } finally {
    await rm(fontDirectory, { recursive: true, force: true });
  }
}

/**
 * Writes the fonts as TrueType files for the renderer. Each font is reduced to the characters in `text`, because
 * rendering with full fonts is slow.
 */
async function writeFonts(directory: string, text: string): Promise<string[]> {
  const resolve = createRequire(import.meta.url).resolve;
  return Promise.all(
    fontFileSpecifiers.map(async (name, index) => {
      const bytes = await subsetFont(await readFile(resolve(name)), text, {
        targetFormat: "truetype",
      });
      const target = path.join(directory, `${index}.ttf`);
      await writeFile(target, bytes);
      return target;
    }),
  );
}
