// Counts the comparisons of two sorting algorithms, and draws the steps of one.
import { writeFileSync } from "node:fs";

// #region insertion
function insertionSort(items, isLess) {
  const sorted = [];
  for (const item of items) {
    let at = sorted.length;
    while (at > 0 && isLess(item, sorted[at - 1])) at--;
    sorted.splice(at, 0, item);
  }
  return sorted;
}
// #endregion

function mergeSort(items, isLess) {
  if (items.length < 2) return [...items];
  const middle = Math.floor(items.length / 2);
  const left = mergeSort(items.slice(0, middle), isLess);
  const right = mergeSort(items.slice(middle), isLess);
  const merged = [];
  while (left.length > 0 && right.length > 0) {
    merged.push(isLess(right[0], left[0]) ? right.shift() : left.shift());
  }
  return [...merged, ...left, ...right];
}

/** Returns the numbers below `size` in a random order. The seed is fixed, so the order is always the same. */
function shuffle(size) {
  const items = [];
  let seed = 7;
  for (let item = 0; item < size; item++) {
    seed = (seed * 48271) % 2147483647;
    items.splice(seed % (item + 1), 0, item);
  }
  return items;
}

function countComparisons(sort, size) {
  let count = 0;
  const sorted = sort(shuffle(size), (a, b) => {
    count++;
    return a < b;
  });
  if (sorted.some((item, index) => item !== index)) throw new Error(`${sort.name} did not sort`);
  return count;
}

/** Draws a line for each item, through its position after each insertion. Larger items are darker. */
function drawInsertions(items) {
  const steps = items.map((_, index) => [
    ...insertionSort(items.slice(0, index + 1), (a, b) => a < b),
    ...items.slice(index + 1),
  ]);
  const lines = items.map((item) => {
    const points = steps.map((step, index) => {
      const [x, y] = [16 + index * 52, 16 + step.indexOf(item) * 16];
      return `${x},${y} ${x + 20},${y}`;
    });
    return `<polyline stroke="hsl(210, 60%, ${80 - item * 6}%)" points="${points.join(" ")}"/>`;
  });
  const [width, height] = [items.length * 52, items.length * 16 + 16];
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" fill="none" stroke-width="5" stroke-linejoin="round">
${lines.join("\n")}
</svg>
`;
}

const results = [25, 50, 100, 200].map((size) => {
  const insertion = countComparisons(insertionSort, size);
  const merge = countComparisons(mergeSort, size);
  console.log(`${size} items: insertion ${insertion}, merge ${merge}`);
  return { size, insertion, merge, ratio: merge / insertion };
});
writeFileSync("sorts.json", `${JSON.stringify({ results }, null, 2)}\n`);
writeFileSync("insertions.svg", drawInsertions(shuffle(12)));
