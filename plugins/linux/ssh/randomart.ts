/**
 * ssh-keygen's randomart image ("drunken bishop"). The bishop starts in the centre and makes one move per bit
 * pair of the fingerprint, lowest first, sliding along walls. Each square shows how often it was visited.
 */

const WIDTH = 17;
const HEIGHT = 9;
const MARKS = ' .o+=*BOX@%&#/^';

/** @param title `RSA 3072` */
export function drawRandomart(fingerprint: Uint8Array, title: string): string {
  const moves = [...fingerprint].flatMap((byte) => [0, 2, 4, 6].map((shift) => byte >> shift));
  const [columns, rows] = [track(moves, 1, WIDTH), track(moves, 2, HEIGHT)];
  const squares = rows.map((row, step) => row * WIDTH + columns[step]!);
  const picture = Array.from({ length: WIDTH * HEIGHT }, (_, square) => {
    if (square === squares.at(-1)) return 'E';
    return square === squares[0]
      ? 'S'
      : (MARKS[squares.filter((candidate) => candidate === square).length] ?? '^');
  });
  const framed = picture.join('').replace(new RegExp(`.{${WIDTH}}`, 'g'), '|$&|\n');
  return `${border(`[${title}]`)}${framed}${border('[SHA256]')}`;
}

/** The bishop's positions along one axis. `bit` selects the direction from each move. */
function track(moves: readonly number[], bit: number, size: number): number[] {
  const places = [size >> 1];
  for (const move of moves) {
    const wanted = places.at(-1)! + (move & bit ? 1 : -1);
    places.push(wanted < 0 || wanted === size ? places.at(-1)! : wanted);
  }
  return places;
}

function border(label: string): string {
  const left = (WIDTH - label.length) >> 1;
  return `+${'-'.repeat(left)}${label}${'-'.repeat(WIDTH - left - label.length)}+\n`;
}
