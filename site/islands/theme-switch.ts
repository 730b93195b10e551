// The header button that cycles the theme through system, light and dark.

const themes = ["system", "light", "dark"] as const;

type Theme = (typeof themes)[number];

for (const button of document.querySelectorAll<HTMLButtonElement>("button.theme")) {
  let theme = parseTheme(document.documentElement.dataset["theme"]);
  updateButton(button, theme);
  button.hidden = false;
  button.addEventListener("click", () => {
    theme = getNextTheme(theme);
    applyTheme(theme);
    updateButton(button, theme);
  });
}

function parseTheme(name: string | undefined): Theme {
  return themes.find((candidate) => candidate === name) ?? "system";
}

function getNextTheme(theme: Theme): Theme {
  return themes[(themes.indexOf(theme) + 1) % themes.length] ?? "system";
}

function applyTheme(theme: Theme): void {
  if (theme === "system") delete document.documentElement.dataset["theme"];
  else document.documentElement.dataset["theme"] = theme;
  try {
    if (theme === "system") localStorage.removeItem("theme");
    else localStorage.setItem("theme", theme);
  } catch {
    // If storage is blocked, the choice still applies to this page.
  }
}

function updateButton(button: HTMLButtonElement, theme: Theme): void {
  const label = button.dataset[theme] ?? "";
  button.dataset["choice"] = theme;
  button.setAttribute("aria-label", label);
  button.title = label;
}
