/** Redraws the input line with escape sequences, also when it wraps over several rows. */

const WIDE =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6]|\p{Emoji_Presentation}/gu;

export function displayWidth(text: string): number {
  return [...text].length + (text.match(WIDE)?.length ?? 0);
}

export interface LineOutput {
  /** The characters and escape sequences to write to the terminal. */
  readonly text: string;
  /** The row of the cursor afterwards, relative to the first row of the line. */
  readonly row: number;
}

/** Returns the output that redraws the input line. `row` is the cursor row from the previous call, or 0. */
export function drawLine(
  prompt: string,
  line: { readonly text: string; readonly cursor: number },
  columns: number,
  row: number,
): LineOutput {
  const lineWidth = displayWidth(prompt + line.text);
  const widthBeforeCursor = displayWidth(prompt + line.text.slice(0, line.cursor));
  const lastRow = Math.floor(lineWidth / columns);
  const cursorRow = Math.floor(widthBeforeCursor / columns);

  // After a full row the cursor does not wrap yet. A space and a backspace force it to.
  const forcedWrap = lineWidth > 0 && lineWidth % columns === 0 ? ' \b' : '';
  const moveToCursor = `${cursorUp(lastRow - cursorRow)}\r${cursorRight(widthBeforeCursor % columns)}`;
  const text = [eraseLine(row), prompt, line.text, forcedWrap, moveToCursor];
  return { text: text.join(''), row: cursorRow };
}

/** Moves the cursor to the start of the input line, and erases from there. */
export function eraseLine(row: number): string {
  return `${cursorUp(row)}\r\x1b[J`;
}

function cursorUp(rows: number): string {
  return rows > 0 ? `\x1b[${rows}A` : '';
}

function cursorRight(columns: number): string {
  return columns > 0 ? `\x1b[${columns}C` : '';
}
