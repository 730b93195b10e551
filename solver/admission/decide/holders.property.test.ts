import { testFewestHolders } from "../../../tests/support/fewest-holders.ts";
import { fromBigInt } from "../../bosatsu/evaluate/int.ts";
import { createFewestHoldersCache } from "./holders.ts";

testFewestHolders("the solver", (holders) => {
  const list = holders.map((holder, operation) => ({
    operation,
    get amount() {
      return fromBigInt(holder.amount);
    },
  }));
  const findFewest = createFewestHoldersCache();
  return (holderCount, threshold) => findFewest(list, holderCount, fromBigInt(threshold));
});
