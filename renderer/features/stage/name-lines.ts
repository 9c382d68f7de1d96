// Breaks a long name into the lines of a client's card.

/** A generous average for the bold text of a card's name. */
const characterWidth = 7.3;
const cardPadding = 20;

/**
 * Returns at most `linesMax` lines, which end after a separator where possible. The last line has the whole rest of the
 * name, and may be too long for the card.
 */
export function splitName(name: string, cardWidth: number, linesMax = 3): readonly string[] {
  const lengthMax = Math.floor((cardWidth - cardPadding) / characterWidth);
  const characters = Array.from(name);
  if (characters.length <= lengthMax || linesMax <= 1) return [name];
  const afterSeparator = characters.slice(0, lengthMax).findLastIndex((each) => '.-_@:/ '.includes(each)) + 1;
  const end = afterSeparator > lengthMax / 2 ? afterSeparator : lengthMax;
  return [characters.slice(0, end).join(''), ...splitName(characters.slice(end).join(''), cardWidth, linesMax - 1)];
}
