/** Ranges, racks and sites in cluster files, and how a later entry changes a host. */

import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { expandRanges } from '../../../../core/plugin/values/host-range.ts';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { isRangeFieldCovered } from '../../../../features/changes/host-fields.ts';
import { NO_BASH } from '../../../support/system.ts';

async function load(text: string, others: Record<string, string> = {}) {
  const texts = new Map(Object.entries({ 'c.yaml': text, ...others }));
  const { clusters, problems, warnings } = await loadScenarios(['c.yaml'], { texts });
  const found = [...problems, ...warnings];
  const hosts = Object.fromEntries((clusters[0]?.hosts ?? []).map((host) => [host.name, host]));
  return { hosts, found, codes: found.map(({ code }) => code), network: clusters[0]?.network };
}

describe('host ranges', () => {
  test.skipIf(NO_BASH)(
    'a host range expands to the same names as the equivalent bash sequence',
    async () => {
      const ends = (max: number) =>
        fc.tuple(fc.nat(max), fc.nat(max)).map((pair) => pair.sort((a, b) => a - b));
      const bounds = fc.oneof(
        ends(30).map((pair) => pair.map(String)),
        ends(30).map((pair) => pair.map((end) => String(end).padStart(3, '0'))),
        ends(25).map((pair) => pair.map((end) => String.fromCharCode(97 + end))),
      );
      const range = fc
        .tuple(bounds, fc.constantFrom('', ':2', ':7'))
        .map(([pair, step]) => `[${pair.join(':')}${step}]`);
      const patterns = (await fc.sample(fc.tuple(range, range), { seed: 1, numRuns: 60 })).map(
        ([a, b]) => `r${a}-n${b}.x`,
      );
      const script = patterns
        .map((text) => `echo ${text}`)
        .join('\n')
        .replaceAll('[', '{')
        .replaceAll(']', '}')
        .replaceAll(':', '..');
      const at = { file: '', line: 1, column: 1, length: 1 };
      const ours = patterns.map((text) => expandRanges(text, at, { problem() {} })?.join(' '));
      expect(ours).toEqual(
        execFileSync('bash', ['-c', script], { encoding: 'utf8' }).trim().split('\n'),
      );
    },
  );

  test('a host range gives each host an address, and later entries can change or remove individual hosts', async () => {
    const { hosts, codes } = await load(`hosts:
  "z[1:4]": { ip: "10.0.0.[11:14]", roles: QuorumPeerMain, rack: r1 }
  z2: removed
  z3: { rack: /r2 }`);
    expect(codes).toEqual([]);
    expect(
      Object.values(hosts).map(
        ({ name, address, rack, roles }) => `${name} ${address} ${rack} ${roles}`,
      ),
    ).toEqual([
      'z1 10.0.0.11 /r1 QuorumPeerMain',
      'z3 10.0.0.13 /r2 QuorumPeerMain',
      'z4 10.0.0.14 /r1 QuorumPeerMain',
    ]);
  });
});

const SITES = 'hosts: { a: { site: east }, b: { site: west }, c: { site: cloud } }\n';
const withStep = (step: string) => `cluster: { ${SITES.trim()} }\ntimeline: [${step}]`;

test.each([
  ['hosts: [a, "w[3:1]"]', 'cluster/bad-range'],
  ['hosts: [a, "w[1-3]"]', 'cluster/bad-range'],
  ['hosts: [a, "w[1:3"]', 'cluster/bad-range'],
  ['hosts: [a, "w[1:3:0]"]', 'cluster/bad-range'],
  ['hosts: [a, "w[1:99999999999]"]', 'language/too-many'],
  ['hosts: { "w[1:3]": { ip: 10.0.0.1 } }', 'cluster/range-addresses'],
  ['hosts: { "w[1:3]": { rack: "r 1" } }', 'language/bad-name'],
  [
    'hosts: { a: { rack: r, site: x }, b: { rack: r, site: y }, c: {} }',
    'cluster/rack-in-two-sites',
  ],
  ['extends: quorate/zookeeper\nhosts: { m9: removed }', 'cluster/no-such-host'],
  [
    'extends: quorate/zookeeper\nhosts: { m9: { add-roles: QuorumPeerMain } }',
    'cluster/no-such-host',
  ],
  ['hosts: [a]\nnetwork: { site-latency: 5ms }', 'cluster/no-sites'],
  [`${SITES}network: { site-latency: 1us }`, 'cluster/site-latency'],
  [`${SITES}network: { site-pairs: { east: { west: 1us } } }`, 'cluster/site-latency'],
  [`${SITES}network: { site-pairs: { east: { wset: 5ms } } }`, 'language/unknown-location'],
  [withStep('{ fault: power-off, host: rack /r1 }'), 'language/unknown-location'],
  [
    withStep('{ fault: kill, process: each QuorumPeerMain of site north }'),
    'language/unknown-location',
  ],
  [withStep('{ each: { h: each Quorum }, steps: [{ wait: 1s }] }'), 'language/unknown-role'],
  [withStep('{ each: { h: rest }, steps: [{ wait: 1s }] }'), 'language/loop-over-rest'],
])('the host range %j is rejected once, as %s', async (text, code) => {
  expect((await load(text)).codes).toEqual([code]);
});

test.each(['hosts: { w[1:3].x: {} }', 'hosts: [a, w[1:3].x]'])(
  'the error for %s suggests quoting the range',
  async (text) => {
    expect((await load(text)).found[0]!.hint).toBe('write `"w[1:3].x"`');
  },
);

test('a rehearsal supports extending a range, but not moving its hosts to another site', async () => {
  const hostsOf = async (last: number, site: string) =>
    Object.values((await load(`hosts: { "w[1:${last}]": { site: ${site} } }`)).hosts);
  const old = await hostsOf(3, 'east');
  expect(isRangeFieldCovered('site', old, await hostsOf(5, 'east'))).toBe(true);
  expect(isRangeFieldCovered('site', old, await hostsOf(5, 'west'))).toBe(false);
});

test('the hint for a selector in a matrix suggests `each` instead of a single value', async () => {
  const { found } = await load(`${withStep('{ wait: 1s }')}\nmatrix: { h: each QuorumPeerMain }`);
  expect(found[0]!.hint).toContain('each: { h: each QuorumPeerMain }');
});

test("a site pair's latency applies in both directions", async () => {
  const { network } = await load(
    `${SITES}network: { site-latency: 30ms, site-pairs: { east: { west: 2ms } } }`,
  );
  expect(network!.siteLatencies!.west).toEqual({ east: 2_000, west: 500, cloud: 30_000 });
});

describe('with extends', () => {
  const extended = (hosts: string) => `extends: quorate/hdfs-ha-tuned\nhosts: { ${hosts} }`;

  test("add-roles keeps a host's daemons across several files, without duplicates", async () => {
    const { hosts, codes } = await load(
      'extends: ./base.yaml\nhosts: { m3: { add-roles: [DFSZKFailoverController, datanode] } }',
      { 'base.yaml': extended('m3: { add-roles: NameNode }') },
    );
    expect(codes).toEqual([]);
    expect(hosts.m3!.roles).toEqual(hosts.m1!.roles);
  });

  test('`roles` replaces inherited roles, and reports the daemons that it drops', async () => {
    const { found } = await load(extended('m3: { roles: [QuorumPeerMain, JournalNode] }'));
    expect(found).toMatchObject([{ code: 'cluster/roles-replaced', at: { file: 'c.yaml' } }]);
    expect(found[0]!.message).toContain('removes `DataNode` from `m3`');
  });

  test("assigning a cluster's first role reports the default daemons that it disables", async () => {
    const { found } = await load(
      'extends: ./base.yaml\nhosts: { a: { add-roles: [NameNode, DataNode] } }',
      { 'base.yaml': 'hosts: [a, b, c]' },
    );
    expect(found.map(({ message }) => message).join()).toContain(
      '`QuorumPeerMain` no longer runs on `a`, `b` and `c`',
    );
  });

  test('only the word `removed` removes an inherited host', async () => {
    expect((await load(extended('m4: '))).hosts.m4!.roles).toEqual(['DataNode']);
    const { hosts } = await load(extended('m4: removed'));
    expect(Object.keys(hosts)).toEqual(['m1', 'm2', 'm3', 'c1']);
    expect(hosts.m1!.conf.workers!.text).not.toContain('m4');
  });
});

describe('Hadoop racks', () => {
  const RACKED = 'hosts:\n  nn: { roles: NameNode }\n  "w[1:3]": { roles: DataNode, rack: /r1 }\n';
  const TABLE = 'net.topology.table.file.name';

  test('racks are passed to Hadoop as a table of addresses', async () => {
    const { hosts, codes } = await load(RACKED);
    const { conf } = hosts.nn!;
    expect(codes).toEqual([]);
    expect(conf[conf['core-site.xml']!.keys[TABLE]!]!.text).toContain(`${hosts.w3!.address} /r1\n`);
  });

  test("a user's topology script takes precedence over generated racks", async () => {
    const { hosts } = await load(
      `${RACKED}conf: { core-site.xml: { net.topology.script.file.name: /s } }`,
    );
    expect(hosts.nn!.conf['core-site.xml']!.keys[TABLE]).toBeUndefined();
  });

  test('racks are not added to a real configuration file, which gets a warning', async () => {
    const xml =
      '<configuration><property><name>fs.defaultFS</name><value>hdfs://nn</value></property></configuration>';
    const { hosts, codes } = await load(
      `${RACKED}conf: { core-site.xml: ./core.xml, workers: "w1\\nw2\\nw3" }`,
      { 'core.xml': xml },
    );
    expect(hosts.nn!.conf['core-site.xml']!.keys[TABLE]).toBeUndefined();
    expect(codes).toContain('hadoop-common/unknown-racks');
  });

  test('a DataNode without a rack causes a warning if others have one', async () => {
    expect((await load(`${RACKED}  w4: { roles: DataNode }`)).codes).toEqual([
      'hadoop-common/unknown-racks',
    ]);
  });
});
