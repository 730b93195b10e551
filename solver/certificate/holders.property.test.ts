import { testFewestHolders } from "../../tests/support/fewest-holders.ts";
import { createHolderQueryCache } from "./holders.ts";

testFewestHolders("the certificate checker", (holders) => {
  const list = holders.map((holder, index) => ({
    id: String(index),
    get amount() {
      return String(holder.amount);
    },
  }));
  const queryHolders = createHolderQueryCache(new Map());
  return (holderCount, threshold) => {
    const fewest = queryHolders(list).findFewest(holderCount, threshold);
    return fewest === null ? undefined : { count: fewest.count, members: fewest.ids?.map(Number) };
  };
});
