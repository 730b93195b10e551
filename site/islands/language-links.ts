// Makes the header's links to other languages keep the query and the fragment, in which widgets save their state.

for (const link of document.querySelectorAll<HTMLAnchorElement>("header nav a[hreflang]")) {
  // The first two events precede any way to copy the link or to open it in another tab.
  for (const type of ["pointerdown", "focus", "click"]) {
    link.addEventListener(type, () => {
      // A translated heading of a manual follows its English anchor, which every language has.
      const original = document.querySelector(".formerly:has(+ :target)");
      link.search = location.search;
      link.hash = original?.id ?? location.hash;
    });
  }
}
