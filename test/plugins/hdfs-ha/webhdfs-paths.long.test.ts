/**
 * `hdfs dfs` with `webhdfs://` paths. The saved outcomes of Hadoop 3.3.6 are compared line by line, since
 * `quorate compare` masks hosts and order, which show here where the client has tried.
 */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { outcomeOf } from '../../../features/compare/outcome.ts';
import { findSavedOutcome, type SavedOutcome } from '../../../features/compare/saved.ts';
import { play as playScenario } from '../../support/play.ts';
import { play } from '../../support/ways.ts';

const MASKS = [
  /\d{4}-\d\d-\d\d \d\d:\d\d/g,
  // Only the simulated terminal announces a background job.
  /^\[1\] \d+\n/gm,
  // The recording ran on Java 17, and the simulation has the wording of older Javas.
  / \(Connection refused\)|\/<unresolved>|(?<=NullPointerException):.*/g,
  // A real DataNode drops the end of its buffer when a block is missing. The client then retries once more.
  /\b10[24]\d{4}\b(?= < filelength|$)/gm,
  /^(INFO.*\nINFO.*\n)(?=\1get: )/gm,
];

function transcript({ steps }: SavedOutcome['outcome']): string {
  const lines = steps.flatMap(({ title, commands = [] }) =>
    commands.flatMap(({ exit, stdout = [], stderr = [] }) => [
      title,
      ...stdout,
      `[exit ${exit}, stderr:]`,
      ...stderr,
    ]),
  );
  return MASKS.reduce((text, mask) => text.replace(mask, ''), lines.join('\n'));
}

const { scenarios } = await loadScenarios(['test/real/webhdfs']);

for (const scenario of scenarios) {
  test(scenario.name, async () => {
    const { result } = await play(scenario, scenario.seed);
    const { outcome } = findSavedOutcome(scenario) as SavedOutcome;

    expect(transcript(outcomeOf(result))).toBe(transcript(outcome));
    const hasNote = (result.caveats ?? []).some(({ name }) => name === 'WebHDFS streaming');
    expect(hasNote).toBe(scenario.file.endsWith('transfers.yaml'));
  });
}

const hosts = { m1: { roles: ['NameNode'] } };

function refusedStep(args: string, name: string, exit = 1) {
  return {
    host: 'm1',
    run: `hdfs ${args}`,
    exit,
    expect: { stderr: { contains: ['not modelled', name] } },
  };
}

test('settings and tools that are not modelled are refused by name', async () => {
  const settings = [
    'hadoop.security.authentication=kerberos',
    'hadoop.http.authentication.type=kerberos',
    'dfs.http.policy=https_only',
    'dfs.webhdfs.oauth2.enabled=true',
    'dfs.http.client.retry.policy.enabled=true',
    'dfs.webhdfs.user.provider.user.pattern=x',
    'dfs.webhdfs.acl.provider.permission.pattern=x',
  ];
  const timeline = [
    ...settings.map((setting) =>
      refusedStep(`dfs -D ${setting} -ls webhdfs://m1/`, setting.split('=')[0]!),
    ),
    refusedStep('dfs -ls swebhdfs://m1/', 'swebhdfs:'),
    refusedStep('storagepolicies -getStoragePolicy -path webhdfs://m1/', 'outside hdfs dfs', 255),
    refusedStep('snapshotDiff webhdfs://m1/ a b', 'outside hdfs dfs'),
  ];

  (await playScenario({ cluster: { hosts }, timeline })).expectPassed();
});

test('the client of Hadoop 2 is refused', async () => {
  const cluster = { hosts, software: { hadoop: '2.10.2' } };
  const timeline = [refusedStep('dfs -ls webhdfs://m1/', 'Hadoop 2')];

  (await playScenario({ cluster, timeline })).expectPassed();
});
