import { defineCollection } from "astro:content";
import { languages } from "@receipts/formats/site/languages.ts";
import { glob } from "astro/loaders";
import { z } from "astro/zod";

const pattern = languages.map((language) => `${language}/*.mdx`);

const date = z.string().regex(/^\d{4}-\d{2}-\d{2}$/, "a date like 2026-11-30, in quotes");

/**
 * Named values that the title, description and standfirst (the introduction below the title) can include with
 * placeholders such as `{orders}`. Each value has the form `RUN#POINTER`, with an RFC 6901 pointer into that run's
 * output.
 */
const figures = z.record(z.string(), z.string().regex(/^[^#]+#\//)).default({});

/** The ID of the run that executes the page's cells. */
const receipt = z.string().optional();

/** Dated articles: `content/posts/<language>/<slug>.mdx`. Files with the same slug are translations of one article. */
const posts = defineCollection({
  loader: glob({ base: "./content/posts", pattern }),
  schema: z.strictObject({
    title: z.string(),
    /** The topic, for a title that does not name it. It precedes the title in the browser's tab, in lists and in feeds. */
    subject: z.string().optional(),
    /** A one-sentence summary for lists and search. */
    description: z.string(),
    /** The introduction below the title. */
    standfirst: z.string(),
    date,
    /** The date of the last revision that changed a result or a claim. */
    updated: date.optional(),
    /** The reading order among articles of the same date. */
    order: z.int().min(1).default(1),
    figures,
    receipt,
    /** Whether the table of contents precedes the text. If not, the text can place it with `<Contents>`. */
    contents: z.boolean().default(true),
    /** The names in the byline. If omitted, the byline credits the team. */
    authors: z.array(z.string().min(1)).min(1).optional(),
  }),
});

/** Undated pages in prose: `content/notes/<language>/<slug>.mdx`. */
const notes = defineCollection({
  loader: glob({ base: "./content/notes", pattern }),
  schema: z.strictObject({
    title: z.string(),
    description: z.string(),
    standfirst: z.string(),
    figures,
    receipt,
    /** The section of the site that the note belongs to. */
    kind: z.enum(["demo", "design"]),
    /** The note's position among the notes of the same kind. */
    order: z.int().min(1),
    /** Whether to show a table of contents. Turn it off on pages that start with an interactive figure. */
    contents: z.boolean().default(true),
  }),
});

export const collections = { posts, notes };
