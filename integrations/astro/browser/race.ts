import type { Race } from "@receipts/formats/solver/race.ts";
import { queryRequired, setContent } from "@receipts/markup/dom.ts";
import { type BlogViewOptions, createBlogView } from "../views/race/blog-view.ts";
import { listenToControls } from "../views/race/player/control-events.ts";
import { playRace, type RacePlayer } from "../views/race/player/play-race.ts";

// The script of a page with a `Race`.

/** The description of a race in a page. `missing` is the message for a result that cannot be loaded. */
export type RacePlan = BlogViewOptions & Readonly<Record<"url" | "integrity" | "missing", string>>;

// A custom element also starts after a client-side navigation.
customElements.define(
  "receipts-race",
  class extends HTMLElement {
    #update: (() => void) | undefined;
    connectedCallback() {
      this.#update ??= enableRace(this);
      addEventListener("pageshow", this.#update);
      this.#update();
    }
    disconnectedCallback() {
      if (this.#update) removeEventListener("pageshow", this.#update);
    }
  },
);

/** Connects the controls. Returns a function that follows those that changed without an event, as after Back. */
function enableRace(host: HTMLElement): () => void {
  const plan: RacePlan = JSON.parse(host.dataset["plan"] ?? "");
  const listInputs = () => [...host.querySelectorAll("input")];
  let loading: Promise<RacePlayer | undefined> | undefined;
  const load = () => {
    loading ??= loadPlayer(host, plan).catch(() => (loading = undefined));
    return loading;
  };
  const dispatch = async (command: string, part?: Element) => {
    const player = await load();
    if (player !== undefined) return player.dispatch(command, part);
    // The board is still the one that the build rendered.
    for (const input of listInputs())
      Object.assign(input, { checked: input.defaultChecked, value: input.defaultValue });
    setContent(queryRequired(host, "[data-part=says]"), plan.missing);
  };
  for (const type of ["pointerenter", "focusin"]) host.addEventListener(type, load, { once: true });
  listenToControls(
    host,
    (command, control) =>
      void dispatch(command, control.closest("[data-part], .levels") ?? undefined),
  );
  return () => {
    const isChanged = (input: HTMLInputElement) =>
      input.checked !== input.defaultChecked || input.value !== input.defaultValue;
    if (loading !== undefined || listInputs().some(isChanged)) void dispatch("update");
  };
}

/** Fetches the published result. Rejects unless it has the bytes from which the build rendered the board. */
async function loadPlayer(host: HTMLElement, plan: RacePlan): Promise<RacePlayer> {
  const response = await fetch(plan.url, { integrity: plan.integrity, cache: "no-cache" });
  const race: Race = await response.json();
  const view = createBlogView(race, plan);
  const radios = host.querySelectorAll<HTMLInputElement>("input[type=radio]");
  return playRace(
    host,
    Array.from(radios, (radio, level) => ({ radio, view, level })),
  );
}
