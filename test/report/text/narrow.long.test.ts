/** Reports on narrow terminals, with wide and zero-width characters. */

import { stripVTControlCharacters } from 'node:util';
import stringWidth from 'string-width';
import { describe, expect, test } from 'vitest';
import { dotReporter } from '../../../report/reporters/dot.ts';
import { prettyReporter } from '../../../report/reporters/pretty.ts';
import { fitLines } from '../../../report/text/fit.ts';
import { styleFor } from '../../../report/text/style.ts';
import { prepareWidths, wrap } from '../../../report/text/width.ts';
import { steady } from '../../support/cli.ts';
import { play } from '../../support/play.ts';
import { reporterOutput } from '../../support/results.ts';

const CHINESE = 'test/fixtures/scenarios/chinese.yaml';

async function drawn(make: typeof dotReporter, columns: number, colour = false): Promise<string> {
  const { readFileSync } = await import('node:fs');
  const { result } = await play(CHINESE);
  const readFile = (file: string) => readFileSync(file, 'utf8');
  // As long on every machine.
  return reporterOutput(make, [{ ...result, wallTimeMs: 100 }], { columns, colour, readFile });
}

const STYLE_START = '\u001b[';

/** Code 0 ends all styles. The codes 22 to 29, 39 and 49 each end one. */
function endsInStyle(line: string): boolean {
  let open = 0;
  for (const sequence of line.split(STYLE_START).slice(1)) {
    const code = Number.parseInt(sequence, 10);
    const endsOne = (code >= 22 && code <= 29) || code === 39 || code === 49;
    if (code === 0) open = 0;
    else open += endsOne ? -1 : 1;
  }
  return open > 0;
}

describe.each([40, 80])('with %i columns', (columns) => {
  test.each([
    ['pretty', prettyReporter],
    ['dot', dotReporter],
  ] as const)(
    '%s fits the terminal, even with Chinese characters, emoji and combining marks',
    async (name, make) => {
      const text = await drawn(make, columns);
      const wide = text.split('\n').filter((line) => stringWidth(line) > columns);
      expect(wide).toEqual([]);
      await expect(steady(text)).toMatchFileSnapshot(`../../golden/report/${name}-${columns}.txt`);
    },
  );

  test('colours do not affect the layout', async () => {
    const plain = await drawn(prettyReporter, columns);
    const coloured = await drawn(prettyReporter, columns, true);
    const bare = stripVTControlCharacters(coloured).replace(/ +$/gm, '');
    expect(bare).toBe(plain.replace(/ +$/gm, ''));
  });

  test('colours do not leak into the next line', async () => {
    const coloured = await drawn(prettyReporter, columns, true);
    expect(coloured).toContain(STYLE_START);
    expect(coloured.split('\n').filter(endsInStyle)).toEqual([]);
  });
});

describe('long lines', () => {
  test('a long line breaks before a column that then fits on one line', () => {
    const line = ' PASS  a name   3.2 s virtual   trace 1234567';
    expect(fitLines([line], 34)).toEqual([' PASS  a name   3.2 s virtual', '   trace 1234567']);
  });

  test('a long line wraps with an indent below its label or margin', () => {
    expect(fitLines(['   expected  one two three four'], 29)).toEqual([
      '   expected  one two three',
      '             four',
    ]);
    expect(fitLines(['✓  0.000 m1 │ one two three'], 30).length).toBe(1);
    expect(fitLines(['✓  0.000 m1 │ one two three four'], 30)).toEqual([
      '✓  0.000 m1 │ one two three',
      '            │ four',
    ]);
  });

  test('a word longer than a line is split in place, between graphemes', async () => {
    const family = '👩‍👩‍👧‍👦';
    await prepareWidths(family);
    expect(wrap(family.repeat(3), 4)).toEqual([family.repeat(2), family]);
    const lines = fitLines([` FAIL ${family.repeat(10)}`], 20);
    expect(lines).toEqual([` FAIL ${family.repeat(7)}`, `   ${family.repeat(3)}`]);
    const accents = 'e\u0301'.repeat(20);
    await prepareWidths(accents);
    expect(fitLines([accents], 18).map((line) => line.trim().normalize('NFC').length)).toEqual([
      18, 2,
    ]);
  });

  test('colours are reset at the line end and restored on the next line', () => {
    const { red, bold } = styleFor(true);
    const [first, second] = fitLines([red(`one ${bold('two three four five')}`)], 18);
    expect(first).toBe('\u001b[31mone \u001b[1mtwo three four\u001b[0m');
    expect(second).toBe('  \u001b[31m\u001b[1mfive\u001b[22m\u001b[39m');
  });

  test('a replay command is not wrapped', () => {
    const line = '   replay    npx quorate run a/very/long/path.yaml --seed 1';
    expect(fitLines([line], 30)).toEqual([line]);
  });
});
