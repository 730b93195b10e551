// Makes the header's links to other languages keep the query, and the widgets' states or else the fragment.
// `widget/saved-state.ts` stores the states' fragment in the history entry.

for (const link of document.querySelectorAll<HTMLAnchorElement>("header nav a[hreflang]")) {
  // The first two events precede any way to copy the link or to open it in another tab.
  for (const type of ["pointerdown", "focus", "click"]) {
    link.addEventListener(type, () => {
      // A translated heading of a manual follows its English anchor, which every language has.
      const original = document.querySelector(".formerly:has(+ :target)");
      link.search = location.search;
      link.hash = Object(history.state).fragment || (original?.id ?? location.hash);
    });
  }
}
