/** YAML that was copied from elsewhere gets a message that names the cause. */

import { expect, test } from 'vitest';
import { readYaml } from '../../../../core/scenario/load/read-yaml.ts';

/** `_` stands for a no-break space. */
const problemsOf = (text: string) =>
  readYaml('a.yaml', text.replaceAll('_', '\u00a0')).problems.map(
    ({ code, at }) => `${code} ${at.line}:${at.column}`,
  );

test.each([
  ['```yaml\nname: a\n```\n', ['yaml/fence 1:1', 'yaml/fence 3:1']],
  ['Here is the file:\r\n\r\n```\r\nname: a\r\n', ['yaml/fence 3:1']],
  ['name: a\rseed: 1\r', ['yaml/line-ends 1:8']],
  ['# about\rname: a\r\n', ['yaml/line-ends 1:8']],
  ['steps:\n__- wait: 1s\n _- wait: 2s\n', ['yaml/special-space 2:1', 'yaml/special-space 3:2']],
  ['steps:\n  -_wait: 1s\n', ['yaml/special-space 2:4']],
  ['steps:\n  - wait:_1s\n', ['yaml/special-space 2:10']],
  ['steps:\n  - { host:_m1 }\n', ['yaml/special-space 2:12']],
  ['steps:\n  - { host: m1,_run: jps }\n', ['yaml/special-space 2:16']],
  ['steps:\n\u3000\u3000- wait: 1s\n', ['yaml/special-space 2:1']],
])('the pasted text %j is rejected', (text, expected) => {
  expect(problemsOf(text)).toEqual(expected);
});

test.each([
  'note: |\n  ```sh\n  _indented:_text\n  ```\n',
  'note: "a, b:_c"\n',
  "note: 'a\n  _b'\n",
  'run: echo 10_km # a, b:_c\n',
  'hints:\n  - \u3000全角\n',
  'name: a\n# _\nseed: 1\n',
  'name: a\r',
  'name: a\r\nseed: 1\r\n',
])('the pasted text %j is accepted as content', (text) => {
  expect(problemsOf(text)).toEqual([]);
});

test('no further errors are reported after an unclosed bracket', () => {
  expect(problemsOf('a: [1, 2\nb: @c\nd: "\\q"\n')).toEqual(['yaml/syntax 1:4']);
});
