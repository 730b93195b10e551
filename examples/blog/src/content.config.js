import { defineCollection } from "astro:content";
import { glob } from "astro/loaders";
import { z } from "astro/zod";

const files = glob({ base: "src/posts", pattern: "**/*.{md,mdx}" });

/** Astro publishes the pictures of every post that it loads, even without a page, so a build must not load drafts. */
function loadPosts(context) {
  const { store, watcher } = context;
  // Only `npm run dev` has a watcher.
  if (watcher) return files.load(context);
  // An earlier build may have stored a post that is now a draft.
  store.clear();
  const set = (post) => !post.data.draft && store.set(post);
  return files.load({ ...context, store: { ...store, set } });
}

const posts = defineCollection({
  loader: { name: "posts", load: loadPosts },
  schema: z.object({
    title: z.string(),
    date: z.coerce.date(),
    description: z.string().optional(),
    draft: z.boolean().default(false),
  }),
});

export const collections = { posts };
