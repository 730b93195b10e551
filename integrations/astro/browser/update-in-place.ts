/// <reference types="vite/types/importMeta.d.ts" />
import { patchMark, type SaveEvent, saveEvent } from "../integration/page-events.ts";
import { createElement } from "./elements.ts";
import { createPatcher } from "./patch-page.ts";

// Under `astro dev`, shows a saved post without a reload. It requests the page as a reload would, so the server decides
// in the same way what this machine may see.

/** Astro asks for reloads of its own after the save of a post. A request within this time counts as one of those. */
const followMs = 5000;

/** An update that takes longer says that it is waiting. */
const noticeMs = 400;

const patchBody = createPatcher(document.body);
const covering =
  "position: fixed; z-index: 2147483647; margin: 0; color: CanvasText; background: Canvas";
const failure = Object.assign(createElement("pre"), { role: "alert", tabIndex: 0 });
failure.style = `${covering}; inset: 0; max-width: none; padding: 2rem; overflow: auto; overscroll-behavior: contain; white-space: pre-wrap`;
const notice = Object.assign(createElement("div", "Running…"), { role: "status" });
notice.style = `${covering}; inset: 1rem 1rem auto auto; padding: 0.4rem 0.8rem; border: 1px solid; font: 0.9rem system-ui`;

/** The captions with which the pictures were loaded. Each has a digest. */
const captions = new WeakMap(listPictures());

let savedMs = -Infinity;
let hasOldScripts = false;
let isUpdating = false;
let isOutdated = false;

import.meta.hot?.on(saveEvent, ({ isScript }: SaveEvent) => {
  hasOldScripts ||= isScript;
  savedMs = performance.now();
});

import.meta.hot?.on("vite:beforeFullReload", (message) => {
  if (hasOldScripts || !(patchMark in message || performance.now() - savedMs < followMs)) return;
  // Vite skips a reload that names another page.
  message.path = "/receipts-no-page.html";
  isOutdated = true;
  if (!isUpdating) void updateUntilCurrent();
});

async function updateUntilCurrent(): Promise<void> {
  isUpdating = true;
  while (isOutdated) {
    isOutdated = false;
    const timer = setTimeout(() => document.documentElement.append(notice), noticeMs);
    const isShown = await update().catch(() => false);
    clearTimeout(timer);
    if (!isShown) return location.reload();
    notice.remove();
    await refreshPictures();
  }
  isUpdating = false;
}

/** Returns false if only a reload can show the page. */
async function update(): Promise<boolean> {
  const options = { cache: "no-cache", headers: { accept: "text/html" } } as const;
  const response = await fetch(location.href, options);
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  // An error covers the page, which so keeps its scroll position.
  if (response.status === 503) {
    failure.textContent = page.querySelector("pre")?.textContent ?? page.body.textContent;
    document.documentElement.append(failure);
    document.body.inert = true;
    return true;
  }
  const loaded = new Set(listResources(document));
  if (!response.ok || response.redirected) return false;
  if (!listResources(page).every((it) => loaded.has(it)) || !patchBody(page.body)) return false;
  document.title = page.title;
  document.body.inert = false;
  failure.remove();
  return true;
}

function listResources({ head }: Document): readonly string[] {
  return [...head.querySelectorAll("script, link[rel=stylesheet], style")].map(
    (element) => element.getAttribute("data-vite-dev-id") ?? element.outerHTML,
  );
}

/** A run's picture keeps its address when it changes. */
async function refreshPictures(): Promise<void> {
  const changed = listPictures().filter(([image, it]) => !it || captions.get(image) !== it);
  for (const [image, caption] of changed) {
    captions.set(image, caption);
    image.src = `${image.src.replace(/\?.*/, "")}?${Date.now()}`;
  }
  // Another request for the page would delay them.
  await Promise.allSettled(changed.map(([image]) => image.decode()));
}

function listPictures(): readonly (readonly [HTMLImageElement, string | undefined])[] {
  return [...document.querySelectorAll<HTMLImageElement>('img[src*="/artifacts/"]')].map(
    (image) => [image, image.closest(".receipts-picture")?.querySelector("figcaption")?.innerHTML],
  );
}
