/**
 * A session of `yarn rmadmin`, `node`, `application`, web pages and others, as it was recorded on a
 * cluster of Hadoop 3.3.6, and typed again on a simulated one. Stacks of Java are left out of the recording.
 */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { apartFromHelp } from '../../support/help.ts';
import { play } from '../../support/play.ts';

interface Typed {
  readonly phase: string;
  readonly run: string;
  readonly exit: number;
  readonly stdout?: string;
  readonly stderr?: string;
}

const RECORDED: readonly Typed[] = JSON.parse(
  readFileSync(new URL('./golden/session.json', import.meta.url), 'utf8'),
);

/** Stands for what `yarn rmadmin` prints. */
const USAGE = '{rmadmin}';
const USAGE_TEXT = RECORDED.find(({ run }) => run === 'rmadmin')?.stderr ?? '';

/** What must differ between two clusters. */
const OWN: readonly (readonly [pattern: RegExp, sign: string])[] = [
  [/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}/gm, '<time>'],
  [/(?<=\) )\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}/gm, '<time>'],
  [/\b\d{13}\b/g, '<ms>'],
  [/\b(127\.0\.1|192\.168\.0)\.\d\b/g, '<address>'],
  [/(?<=RMHAServiceTarget@)[0-9a-f]+/g, '<hash>'],
  [/(?<=\bm\d:)\d{5}\b/g, '<port>'],
  [/(?<=share\/hadoop\/)\w+(?=\/hadoop-common)/g, '<folder>'],
];

/** Nodes are listed in the order of a hash table. */
function asRecorded(text: string): string {
  const told = OWN.reduce(
    (said, [pattern, sign]) => said.replace(pattern, sign),
    text.replace(USAGE, () => USAGE_TEXT),
  );
  return told
    .replace(/(^ +m\d:<port>.*\n)+/gm, (rows) => rows.split('\n').sort().join('\n'))
    .replace(/(?<="LiveNodeManagers" : "\[).*(?=\]")/g, (nodes) =>
      nodes
        .split(/(?<=\}),/)
        .sort()
        .join(','),
    );
}

const manager = (host: string, state: string) => ({
  expect: { role: 'ResourceManager', host, is: state },
  within: '20s',
});

/** What happened before the first command of a phase. */
const BEFORE: Readonly<Record<string, readonly object[]>> = {
  idle: [],
  'rm1 killed': [
    { fault: 'kill', process: 'ResourceManager', host: 'm1' },
    manager('m2', 'active'),
  ],
  'by hand': [{ host: 'm1', run: 'yarn --daemon start resourcemanager' }, manager('m1', 'standby')],
  stopped: [{ host: ['m1', 'm2'], run: 'yarn --daemon stop resourcemanager' }],
};

test('a session with the commands of YARN reads as on the real one', async () => {
  const timeline = Object.entries(BEFORE).flatMap(([phase, steps]) => [
    ...steps,
    ...RECORDED.filter((typed) => typed.phase === phase).map(({ run }) => ({
      host: 'm1',
      run: run.startsWith('curl') ? run : `yarn ${run}`,
      stdin: phase === 'by hand' ? 'Y\n' : 'n\n',
      expect: { exit: 'any' },
    })),
  ]);
  const prometheus = (isOn: boolean) => ({
    'core-site.xml': { 'hadoop.prometheus.endpoint.enabled': String(isOn) },
  });
  const cluster = {
    extends: 'clusters/yarn-ha/yarn-only.yaml',
    conf: prometheus(true),
    hosts: { m3: { conf: prometheus(false) } },
  };
  const played = await play({ cluster, timeline });
  played.expectPassed();
  const commands = played.steps.filter(({ setup }) => !setup).flatMap((step) => step.commands);
  const typed = commands.filter(({ text }) => !text.includes('--daemon'));
  const recorded = RECORDED.map((one) => ({
    ...one,
    stdout: asRecorded(one.stdout ?? ''),
    stderr: asRecorded(one.stderr ?? ''),
  }));
  const seen = typed.map(({ exit, output }, at) => {
    const { phase, run } = RECORDED[at]!;
    const on = (stream: string): string =>
      asRecorded(output.map((part) => (part.stream === stream ? part.text : '')).join(''));
    return { phase, run, exit, stdout: on('stdout'), stderr: on('stderr') };
  });
  expect(apartFromHelp(seen, recorded)).toEqual(recorded);
});
