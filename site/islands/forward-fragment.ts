// Sends a link into a figure or source file that has moved to its new page, with the fragment unchanged.

forwardFragment();
addEventListener("hashchange", forwardFragment);

function forwardFragment(): void {
  const url = document.getElementById(getTargetId(location.hash))?.dataset["forward"];
  if (url !== undefined) location.replace(`${url}${location.hash}`);
}

/** Returns the id in `#ID`, `#ID:STEP` or `#FILE-L12`, or the id of the player for a race's share link. */
function getTargetId(hash: string): string {
  const [, race] = /^#r\d+:run=([^&]*)/.exec(hash) ?? [];
  return race?.replaceAll("/", "-") ?? hash.slice(1).replace(/(?::|-L)\d+$/, "");
}
