import { readdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { isRedirect } from "@receipts/formats/site/redirect.ts";
import { sha256 } from "@receipts/formats/text/sync-digest.ts";
import type { AstroIntegration } from "astro";

/**
 * Returns an Astro integration that writes a content security policy into every built page. The hashes come from the
 * final HTML, so the browser blocks any script that a later step adds or changes, and there is no allowlist to go
 * stale.
 */
export function contentSecurityPolicy(): AstroIntegration {
  return {
    name: "content-security-policy",
    hooks: {
      "astro:build:done": async ({ dir }) => {
        const directory = fileURLToPath(dir);
        const names = await readdir(directory, { recursive: true });
        for (const name of names.filter(isPage)) {
          const file = path.join(directory, name);
          await writeFile(file, insertPolicy(await readFile(file, "utf8")));
        }
      },
    },
  };
}

/** The frame of `Rerun` is no page. It has a policy of its own, which allows `eval` and no network. */
function isPage(name: string): boolean {
  return name.endsWith(".html") && !/^_astro[\\/]rerun-frame-/.test(name);
}

/** Inserts the content security policy into a page, right after its `<meta charset>` tag. A redirect loads nothing. */
export function insertPolicy(html: string): string {
  if (isRedirect(html)) return html;
  const charset = /<meta charset="?utf-8"?\s*\/?>/i;
  if (!charset.test(html))
    throw new Error("a page without <meta charset> has no place for a policy");
  const tag = `<meta http-equiv="content-security-policy" content="${buildPolicy(html)}">`;
  return html.replace(charset, (match) => `${match}${tag}`);
}

function buildPolicy(html: string): string {
  return [
    "default-src 'none'",
    `script-src ${["'self'", ...hashInlineElements(html, "script")].join(" ")}`,
    `style-src ${["'self'", ...hashInlineElements(html, "style")].join(" ")}`,
    "img-src 'self'",
    "font-src 'self'",
    "connect-src 'self'",
    "worker-src 'self'",
    ...(html.includes("<receipts-rerun ") ? ["frame-src 'self'"] : []),
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");
}

function hashInlineElements(html: string, element: "script" | "style"): readonly string[] {
  const inline = new RegExp(`<${element}(?![^>]*\\ssrc=)[^>]*>([\\s\\S]*?)</${element}>`, "gi");
  const texts = [...html.matchAll(inline)].map((match) => match[1] ?? "");
  const hashes = texts.map((text) => sha256(text, "base64"));
  return [...new Set(hashes)].sort().map((hash) => `'sha256-${hash}'`);
}
