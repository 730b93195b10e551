// Dates are written without a clock, a time zone or locale data, so that every machine renders the same page.

const months = [
  "January",
  "February",
  "March",
  "April",
  "May",
  "June",
  "July",
  "August",
  "September",
  "October",
  "November",
  "December",
];

export function formatEnglishDate(year: number, month: number, day: number): string {
  return `${day} ${months[month - 1]} ${year}`;
}

export function formatJapaneseDate(year: number, month: number, day: number): string {
  return `${year}年${month}月${day}日`;
}
