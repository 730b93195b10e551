import { seededBits } from "../../journal/uuidv7.ts";
import type { WriteName, Writer } from "./writer.testing.ts";

const NAMES = ["Ann", "Bea", "Cal", "Dan"];

/** Makes random writes to two groups. Many are refused, and some are previews or reuse an earlier seed. */
export async function writeAtRandom({ write }: Writer, seed: string, count: number): Promise<void> {
  const random = seededBits(seed);
  const below = (limit: number) => Number(random(16)) % limit;
  const pick = <Item>(items: readonly Item[]) => items[below(items.length)] as Item;
  const name = () => pick([...NAMES, ...NAMES, "Ca", "Eve"]);
  const amount = () => pick([`${1 + below(90)}.0${below(10)} EUR`, `${1 + below(900)} JPY`]);
  const title = () => pick(["Tea", "Jam", "Rent", "Taxi", "Café ☕", 'A "b" \\ c']);
  const date = () => pick([undefined, undefined, "2026-10-01", "2026-12-24"]);
  let step = 0;
  const entry = () =>
    pick([title(), `${1 + below(1 + (step >> 2))}`, `${1 + below(1 + (step >> 2))}`]);
  const split = () => pick([undefined, undefined, "Ann,Bea", "Ann=2x,Cal=1x", "Bea=30%,Dan=70%"]);
  const add = () => ({
    title: title(),
    amount: amount(),
    paid: name(),
    for: split(),
    date: date(),
  });
  const inputs: readonly (readonly [WriteName, () => object])[] = [
    ["add", add],
    ["add", add],
    ["add", add],
    ["pay", () => ({ from: name(), to: name(), amount: amount(), date: date() })],
    ["forgive", () => ({ creditor: name(), debtor: name(), amount: amount(), force: !below(3) })],
    ["edit", () => ({ entry: entry(), amount: amount() })],
    ["edit", () => ({ entry: entry(), title: title(), for: split() })],
    ["remove", () => ({ entry: entry() })],
    ["undo", () => pick([{}, {}, { entry: entry() }])],
    ["settle", () => pick([{}, { by: name() }, { rates: { into: "EUR", rates: ["JPY=0.0061"] } }])],
    ["leave", () => ({ member: name() })],
    ["addPeople", () => ({ members: [name()] })],
  ];
  const groups = [`Flat ${seed}`, `Trip ${seed}`];
  for (const group of groups) await write("addPeople", { group, members: NAMES });
  const earlier: { name: WriteName; input: object; seed: string }[] = [];
  for (; step < count; step += 1) {
    const [writeName, createInput] = pick(inputs);
    const group = pick([...groups, ...groups, `trip ${seed}`]);
    const call = { name: writeName, input: { group, ...createInput() }, seed: `${seed} ${step}` };
    const chance = step < 5 ? -1 : below(14);
    const made = chance === 0 ? pick(earlier) : call;
    const usedSeed = chance === 1 ? pick(earlier).seed : made.seed;
    await write(made.name, made.input, { seed: usedSeed, preview: chance === 2 });
    earlier.push(call);
  }
}
