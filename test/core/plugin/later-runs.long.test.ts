/** A run must not profit from what a plugin has left behind in an earlier one. */

import { expect, test } from 'vitest';
import { quorate } from '../../support/cli.ts';
import { tempProject } from '../../support/temp-project.ts';

const pluginWith = (
  counter: string,
) => `import { definePlugin, ProgramError, t } from 'quorate/plugin';
export default definePlugin({
  name: 'counter',
  summary: 'Counts',
  commands: { count: { summary: 'Counts', usage: 'count', main(sys) { sys.print(String(${counter} = (${counter} ?? 0) + 1)); return 0; } } },
});`;

const expecting = (count: number) => `name: count ${count}
cluster: { hosts: [m1], plugins: [./counter.js] }
timeline: [{ host: m1, run: count, expect: "${count}" }]`;

test.each([
  ['sys.print.calls', 'threads', /FAIL {2}count 2/],
  ['JSON.parse.calls', 'inline', /UNKNOWN {2}count 2/],
  ['ProgramError.calls', 'inline', /not extensible/],
  ['t.text.calls', 'inline', /not extensible/],
])('a count in %s gives no pass (%s)', async (counter, executor, output) => {
  const files = {
    'counter.js': pluginWith(counter),
    '1.yaml': expecting(1),
    '2.yaml': expecting(2),
  };
  const { root } = tempProject(files);

  const { stdout } = await quorate(
    ['run', '1.yaml', '2.yaml', '--jobs', '1', '--executor', executor],
    {},
    root,
  );
  expect(stdout).toMatch(output);
  expect(stdout).not.toMatch(/PASS {2}count 2/);
});
