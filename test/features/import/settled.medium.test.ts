import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { type Assumption, weighedAsGuess } from '../../../core/plugin/declarations/assumption.ts';
import {
  defineStatements,
  idOf,
  statementOf,
} from '../../../core/plugin/declarations/statement.ts';
import { InputFingerprints } from '../../../core/scenario/fingerprint/inputs.ts';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { scenarioFingerprint } from '../../../features/compare/saved-fingerprint.ts';
import { fingerprintsWithSentences } from '../../../features/compare/upgrade/index.ts';
import { NO_CORRECTIONS, withoutCorrected } from '../../../features/import/corrections.ts';
import { formatProjectFile, type Guess, standInsNamedIn } from '../../../features/import/index.ts';
import { listUnsettled } from '../../../features/import/unsettled.ts';
import { upgradeSettled } from '../../../features/import/upgrade-sentences.ts';
import { assume } from '../../../features/import/wordings.ts';
import { folderWith, haKeys, imported, site } from './support.ts';

function withFencingScript(path: string) {
  const { core, hdfs } = haKeys();
  return imported({
    'core-site.xml': site(core),
    'hdfs-site.xml': site({ ...hdfs, 'dfs.ha.fencing.methods': `shell(${path})` }),
  });
}

function settledBy(settled: string[], assumed: readonly Assumption[]): string[] {
  const ids = upgradeSettled(settled, assumed.map(statementOf));
  return assumed.map(idOf).filter((id) => ids.includes(id));
}

test('the identifier that `init` writes settles its assumption in any directory, but not that of another file', async () => {
  const first = await withFencingScript('/opt/fence.sh');
  const text = formatProjectFile(first);
  const { settled } = parse(text.slice(text.indexOf('# settled:')).replace(/^# /gm, ''));
  // Users commit this identifier, so it must never change.
  expect(settled).toMatchInlineSnapshot(`
    [
      "fencing-script-6a72c1cd",
    ]
  `);
  expect(text).toContain(`${settled[0]} # \`/opt/fence.sh\` is not in the directory`);
  expect(listUnsettled(first).assumptions[0]!.id).toBe(settled[0]);
  expect(settledBy(settled, (await withFencingScript('/opt/fence.sh')).assumed)).toEqual(settled);
  expect(settledBy(settled, (await withFencingScript('/opt/other.sh')).assumed)).toEqual([]);
});

test('an identifier depends on all hosts, but not on their order or on any wording', () => {
  const hosts = ['a', 'b', 'c', 'd', 'e'];
  const { id } = assume('unknown-restart', { hosts });
  const released =
    'A daemon that exits on `a`, `b`, `c`, `d`, … stays down here, since the source does not show how the restart policy brings it back.';
  const reworded = defineStatements({ 'unknown-restart': '{hosts} {detail}' })('unknown-restart', {
    hosts,
    detail: 'stay down',
  });
  expect(settledBy([id], [reworded])).toEqual([id]);
  expect(settledBy([released], [reworded])).toEqual([id]);
  expect(assume('unknown-restart', { hosts: hosts.toReversed() }).id).toBe(id);
  expect(assume('unknown-restart', { hosts: hosts.with(4, 'f') }).id).not.toBe(id);
});

test('a mistyped, outdated or incomplete identifier settles nothing, and gets the nearest one', () => {
  const open = assume('disk-size', { capacityGb: 100, key: 'a' });
  const outdated = assume('disk-size', { capacityGb: 100, key: 'b' });
  const settled = [open.id.replace('disk', 'dsik'), outdated.id, open.code, 'unrelated'];
  const [kept, ...notes] = withoutCorrected([open], [], { ...NO_CORRECTIONS, settled }).assumed;
  expect(kept).toBe(open);
  expect(notes.map(({ why }) => why.includes(`Did you mean \`${open.id}\`?`))).toEqual([
    true,
    true,
    true,
    false,
  ]);
});

test('an assumption with only `why` is identified and traced by that text', () => {
  const own = [{ why: 'No `a.conf` exists. It is empty here.' }, { why: 'No `b.conf` exists.' }];
  const id = idOf(own[0]!);
  expect(settledBy([id], own)).toEqual([id]);
  expect(settledBy(['No `a.conf` exists.'], own)).toEqual([id]);
  expect(standInsNamedIn('cannot read b.conf', own)).toEqual([own[1]]);
});

test('a written cluster file keeps the identifier and the names of a stand-in', async () => {
  const { assumed, plan } = await withFencingScript('/opt/fence.sh');
  const { id } = assumed.find(({ code }) => code === 'fencing-script')!;
  expect(standInsNamedIn('/opt/fence.sh failed', plan.assumed!).map(idOf)).toEqual([id, id]);
});

test('fingerprints ignore the wording of assumptions, and that of 0.1.6 is still known', async () => {
  const cwd = folderWith({
    'a.yaml': 'cluster: { hosts: [m1] }\ntimeline: [{ wait: 1s }]',
  });
  const loaded = (await loadScenarios(['a.yaml'], { cwd })).scenarios[0]!;
  const assuming = (id: string, text: string) => {
    const unsettled = { assumptions: [{ id, summary: text, text }], guessedRoles: [] };
    return { ...loaded, cluster: { ...loaded.cluster, unsettled } };
  };
  const { ofScenario } = new InputFingerprints();
  for (const hash of [ofScenario, scenarioFingerprint])
    expect(hash(assuming('a', 'Old.'))).toBe(hash(assuming('a', 'New.')));
  expect(ofScenario(assuming('a', 'Old.'))).not.toBe(ofScenario(assuming('b', 'Old.')));
  expect(fingerprintsWithSentences(assuming('a', 'Old.'))).toEqual([
    '8b6ed6c93de245085b992b817cc2a700',
  ]);
});

test('listing the daemons of a host ends only the guess that placed them', () => {
  const assumed = ['DataNode', 'NodeManager'].map((role) => ({
    ...weighedAsGuess(assume('guessed-placement', { roles: [role] })),
    places: role,
  }));
  const guess: Guess = { kind: 'place', roles: ['DataNode'], hosts: ['a'], keys: [], supply: '' };
  const hosts = [{ name: 'a', rack: undefined, address: undefined, isPlaced: true }];
  expect(withoutCorrected(assumed, [guess], { ...NO_CORRECTIONS, hosts }).assumed).toEqual([
    assumed[1],
  ]);
});
