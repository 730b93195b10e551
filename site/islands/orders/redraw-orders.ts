import { decodeRace } from "@receipts/formats/solver/race.ts";
import { orderWords } from "../../i18n/order-words.ts";
import {
  clearestIndex,
  type FinishedOrder,
  finishedOrders,
} from "../../views/orders/finished-orders.ts";
import { orderPart, orderPartNames, type ShownOrder } from "../../views/orders/order-parts.ts";
import { pageLanguage, partOf } from "../widget/define.ts";
import { fill } from "../widget/elements.ts";
import { fetchText } from "../widget/load.ts";

/** Fetches the recorded races. Returns a function that draws the order selected in the controls. */
export async function ordersIn(host: HTMLElement) {
  const radios = [...host.querySelectorAll<HTMLInputElement>("input[type=radio]")];
  const slider = partOf<HTMLInputElement>(host, "input[type=range]");
  const races = new Map<string, readonly FinishedOrder[]>();
  for (const { value, dataset } of radios) {
    races.set(value, finishedOrders(decodeRace(await fetchText(dataset["artifact"] ?? ""))));
  }
  return async (isOtherRace: boolean): Promise<void> => {
    const run = radios.find(({ checked }) => checked)?.value ?? "";
    const orders = races.get(run) ?? [];
    if (isOtherRace) {
      slider.max = String(orders.length - 1);
      slider.value = String(clearestIndex(orders));
    }
    const at = Number(slider.value);
    const told = orderWords[pageLanguage].placeTold(at + 1, orders.length, !!orders[at]?.isBroken);
    slider.setAttribute("aria-valuetext", told);
    draw(host, { language: pageLanguage, run, orders, at });
  };
}

function draw(host: HTMLElement, shown: ShownOrder): void {
  const before = places(host);
  for (const part of orderPartNames) {
    fill(partOf(host, `[data-part=${part}]`), orderPart(part, shown));
  }
  if (matchMedia("(prefers-reduced-motion: reduce)").matches) return;
  // Each box glides from where it was, so that the eye sees what changed places.
  for (const [name, { box, x, y }] of places(host)) {
    const was = before.get(name);
    if (was === undefined || (was.x === x && was.y === y)) continue;
    const from = `translate(${was.x - x}px, ${was.y - y}px)`;
    box.animate([{ transform: from }, { transform: "none" }], {
      duration: 220,
      easing: "ease-out",
    });
  }
}

function places(host: HTMLElement) {
  const boxes = [...host.querySelectorAll<HTMLElement>("[data-step]")];
  return new Map(
    boxes.map((box) => {
      const { x, y } = box.getBoundingClientRect();
      return [box.dataset["step"] ?? "", { box, x, y }] as const;
    }),
  );
}
