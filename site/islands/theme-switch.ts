// The header button that switches between the light and the dark theme. A choice that equals the system's theme is
// not stored, so the page follows the system again.

type Theme = "light" | "dark";

const root = document.documentElement;
const prefersDark = matchMedia("(prefers-color-scheme: dark)");

for (const button of document.querySelectorAll<HTMLButtonElement>("button.theme")) {
  updateLabel(button);
  button.hidden = false;
  prefersDark.addEventListener("change", () => updateLabel(button));
  button.addEventListener("click", () => {
    applyTheme(getOtherTheme());
    updateLabel(button);
  });
}

function getSystemTheme(): Theme {
  return prefersDark.matches ? "dark" : "light";
}

function getOtherTheme(): Theme {
  return (root.dataset["theme"] ?? getSystemTheme()) === "dark" ? "light" : "dark";
}

function applyTheme(theme: Theme): void {
  const followsSystem = theme === getSystemTheme();
  if (followsSystem) delete root.dataset["theme"];
  else root.dataset["theme"] = theme;
  try {
    if (followsSystem) localStorage.removeItem("theme");
    else localStorage.setItem("theme", theme);
  } catch {
    // If storage is blocked, the choice still applies to this page.
  }
}

function updateLabel(button: HTMLButtonElement): void {
  const label = button.dataset[getOtherTheme()] ?? "";
  button.setAttribute("aria-label", label);
  button.title = label;
}
