import { expect, test } from "vitest";
import { findRegion } from "./region.ts";

test.for([
  ["a|  // #region sort|b|c|  // #endregion sort", [3, 4]],
  ["# region sort|b|# endregion", [2, 2]],
  ["# #region sort|b|# #endregion", [2, 2]],
  ["/* #region sort */|b|/* #endregion */", [2, 2]],
  ["<!-- #region sort -->|b|<!-- #endregion -->", [2, 2]],
  ["#region sort|#region sorted|b|#endregion|c|#endregion", [2, 5]],
  ["#region a|#region sort|b|#endregion a|c|#endregion sort", [3, 5]],
  ['#region sort|print("#endregion")|#endregion', [2, 2]],
] as const)("the region sort of %s has the lines %j", ([text, range]) => {
  expect(findRegion(text.split("|"), "sort")).toEqual(range);
});

test.for([
  ["#region sorted|a|#endregion", "Its regions: sorted"],
  ["#region sort|a", "is not closed"],
  ["#region sort|#endregion", "is empty"],
  ["#region sort|a|#endregion|#region sort|b|#endregion", "lines 1 and 4"],
] as const)("the region sort of %s fails the build", ([text, message]) => {
  expect(() => findRegion(text.split("|"), "sort")).toThrow(message);
});
