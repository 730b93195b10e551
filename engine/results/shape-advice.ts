/** Ends a message about data that a page cannot show in its present shape. Each package's README has the manual. */
export const shapeAdvice =
  "To filter or reshape data, see node_modules/receipts/README.md#reshaping-data";
