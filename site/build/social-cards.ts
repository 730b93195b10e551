import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { firstBookSchema } from "@receipts/formats/ledger/book.ts";
import { admissionSchema } from "@receipts/formats/solver/admission.ts";
import { decodeRace } from "@receipts/formats/solver/race.ts";
import { renderAsync } from "@resvg/resvg-js";
import type { AstroIntegration } from "astro";
import subsetFont from "subset-font";
import { type Card, cardOf } from "../cards/card.ts";
import { type Recorded, type Scene, scenesIn } from "../cards/scenes.ts";
import { languages } from "../i18n/language.ts";
import { cached } from "./cache.ts";
import { decoded } from "./entities.ts";

const fontPackages = [
  "@fontsource-variable/source-serif-4/files/source-serif-4-latin-wght-normal.woff2",
  "@fontsource/jetbrains-mono/files/jetbrains-mono-latin-400-normal.woff2",
  "@fontsource/zen-antique/files/zen-antique-japanese-400-normal.woff2",
];

/**
 * Draws a PNG for every page that names one of its own in `og:image`: its title, or what the runs wrote at the most
 * surprising moment. Only the packages' fonts are used, so every machine draws the same.
 */
export function socialCards(): AstroIntegration {
  return {
    name: "social-cards",
    hooks: {
      "astro:build:done": async ({ dir }) => {
        const folder = fileURLToPath(dir);
        const cards = new Map<string, Card>();
        const answers = await recorded();
        for (const language of languages) {
          const scenes = scenesIn(language, answers);
          const home = path.join(folder, language);
          for (const name of (await readdir(home, { recursive: true })).sort()) {
            if (!name.endsWith(".html")) continue;
            const card = cardOn(await readFile(path.join(home, name), "utf8"), language, scenes);
            // Pages without a card of their own share that of the home page.
            if (card !== undefined && (card.own || !cards.has(card.name)))
              cards.set(card.name, card.card);
          }
        }
        await drawAll(cards, folder);
      },
    },
  };
}

/** Reads the results that cards show. */
async function recorded(): Promise<Recorded> {
  const artifacts = new URL("../../artifacts/", import.meta.url);
  const textOf = (name: string) => readFile(new URL(name, artifacts), "utf8");
  return {
    ticket: decodeRace(await textOf("race/last-ticket/race.json")),
    relay: decodeRace(await textOf("race/relay-below-watermark/race.json")),
    admission: admissionSchema.parse(JSON.parse(await textOf("admission/escrow/admission.json"))),
    bill: firstBookSchema.parse(JSON.parse(await textOf("forgery/untouched/book.json"))),
    forged: firstBookSchema.parse(JSON.parse(await textOf("forgery/resealed/book.json"))),
  };
}

function cardOn(html: string, language: Card["language"], scenes: Readonly<Record<string, Scene>>) {
  const image = /<meta property="og:image" content="[^"]*\/(cards\/[^"]+)"/.exec(html)?.[1];
  const title = /<meta property="og:title" content="([^"]*)"/.exec(html)?.[1];
  if (image === undefined || title === undefined) return undefined;
  const own =
    !image.endsWith("/home.png") || /<meta property="og:url" content="[^"]*\/(en|ja)\/"/.test(html);
  return {
    name: image,
    own,
    card: { title: decoded(title), language, scene: scenes[path.basename(image, ".png")] },
  };
}

async function drawAll(cards: ReadonlyMap<string, Card>, folder: string): Promise<void> {
  const drawn = [...cards].map(([name, card]) => [name, cardOf(card)] as const);
  const program = await readFile(new URL(import.meta.url));
  const fonts = await mkdtemp(path.join(tmpdir(), "card-fonts-"));
  let fontFiles: Promise<string[]> | undefined;
  const draw = async (svg: string) => {
    fontFiles ??= writeFonts(fonts, drawn.map(([, each]) => each).join(""));
    const font = {
      fontFiles: await fontFiles,
      loadSystemFonts: false,
      defaultFontFamily: "Source Serif 4",
    };
    return (await renderAsync(svg, { font })).asPng();
  };
  try {
    await Promise.all(
      drawn.map(async ([name, svg]) => {
        await mkdir(path.dirname(path.join(folder, name)), { recursive: true });
        await writeFile(path.join(folder, name), await cached([program, svg], () => draw(svg)));
      }),
    );
  } finally {
    await rm(fonts, { recursive: true, force: true });
  }
}

/** Writes the fonts as plain files for the renderer, cut to the cards' letters, since whole fonts are slow. */
async function writeFonts(folder: string, text: string): Promise<string[]> {
  const resolve = createRequire(import.meta.url).resolve;
  return Promise.all(
    fontPackages.map(async (name, index) => {
      const bytes = await subsetFont(await readFile(resolve(name)), text, {
        targetFormat: "truetype",
      });
      const target = path.join(folder, `${index}.ttf`);
      await writeFile(target, bytes);
      return target;
    }),
  );
}
