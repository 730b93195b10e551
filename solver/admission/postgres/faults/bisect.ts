/** The operation that made a batch fail, or else the two halves of the batch, to be tried separately. */
type Bisection<Item> = {
  readonly faulty: Item | undefined;
  readonly halves: readonly (readonly Item[])[];
};

/** Narrows down a failed batch. An operation is at fault if it is the only one, or if the error names it. */
export function bisect<Item>(
  batch: readonly Item[],
  isNamed: (item: Item) => boolean = () => false,
): Bisection<Item> {
  const faulty = batch.length === 1 ? batch[0] : batch.find(isNamed);
  if (faulty !== undefined) return { faulty, halves: [] };
  const middle = batch.length >> 1;
  return { faulty, halves: [batch.slice(0, middle), batch.slice(middle)] };
}
