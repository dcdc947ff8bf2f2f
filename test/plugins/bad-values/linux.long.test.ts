/** No value of an option or operand makes a Linux command end the run. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { COMMANDS } from '../../../plugins/linux/commands/index.ts';
import { project } from '../node/support.ts';
import { SLOT, type Stage, slotsOf, typeLines, withBadValues } from './lines.ts';

const STAGE: Stage = {
  cluster: { plugins: 'linux', hosts: ['m1', 'm2'], limits: { time: '24h' } },
  host: 'm1',
  prepare: 'cd /tmp; seq 3 > f; mkdir d; cp f d; ln -s .. d/up; ln -s . d/here; ln -s none d/gone',
};

/** Asks each command which letters take an argument, since a synopsis omits the rare ones. */
async function declaredOptions(): Promise<string[][]> {
  const lines = COMMANDS.map(
    ({ name }) => `bash -c 'for o in {a..z} {A..Z}; do ${name} -$o; done 2>&1 >/dev/null'`,
  );
  const { outputs, errors } = await typeLines(STAGE, lines);
  expect(errors).toEqual([]);
  return outputs.map((text) =>
    [...text!.matchAll(/requires an argument -- '(.)'/g)].map(([, letter]) => `-${letter}`),
  );
}

test('commands survive bad values', async () => {
  const declared = await declaredOptions();
  const slots = COMMANDS.flatMap(({ name, usage }, at) =>
    slotsOf(name, usage.split('\n')[0]!.slice(name.length), declared[at], true),
  );
  expect(slots.length).toBeGreaterThan(300);
  expect((await typeLines(STAGE, withBadValues(slots))).errors).toEqual([]);
}, 300_000);

test.each([
  ['curl -m x http://m2:22/', 'curl: option -m: expected a proper numerical parameter'],
  ['wget -T x http://m2:22/', 'wget: --timeout: Invalid time period ‘x’'],
  ['ping -W -1 m2', 'ping: bad linger time: -1'],
  ['nc -w 1.5 m2 22', 'nc: timeout invalid: 1.5'],
  ['useradd -u x ann', "useradd: invalid user ID 'x'"],
  ['ssh-keygen -b x', 'Bits has bad value x (invalid)'],
  [`bash -c 'groupadd -g 77 staff2; getent group staff2'`, 'staff2:x:77:'],
  [`bash -c 'rsync -a d d/in; find d -name f'`, 'd/f\nd/in/d/f\n'],
  [`cat d/${'here/'.repeat(39)}f`, '1\n2\n3'],
  ['scp -r d m2:/tmp', 'more than 32 nested directories'],
  [`bash -c 'mkdir -p e/in; scp -r e m1:/tmp/e/in'`, 'more than 32 nested directories'],
  [`bash -c 'f() { f; f; }; f'`, 'not modelled: more than 500 nested commands'],
  [`bash -c '(sleep 8; touch done) & until [ -f done ]; do :; done; echo seen'`, 'seen'],
])('`%s` ends by itself', async (line, output) => {
  const { outputs } = await typeLines(STAGE, [line]);
  expect(outputs[0]).toContain(output);
});

test('a command that takes a word for a time is found', async () => {
  const plugin = `export default { name: 'own', summary: 'Naps', commands: { nap: {
    summary: 'Naps', usage: 'nap', main: (sys) => sys.sleep(Number(sys.argv[2])) } } }`;
  const plugins = join(project({ 'own.mjs': plugin }), 'own.mjs');
  const stage = { ...STAGE, cluster: { plugins, hosts: ['m1'] } };
  const lines = slotsOf('nap', '[-t SECONDS]').map((line) => line.replace(SLOT, 'x'));
  expect((await typeLines(stage, lines)).errors[0]).toContain('nap -t x: ');
});
