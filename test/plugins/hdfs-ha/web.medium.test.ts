/**
 * The web pages of NameNodes, DataNodes and JournalNodes, as `curl` read them on a cluster of
 * Hadoop 3.3.6, and reads them on a simulated one. The recording is shortened to the attributes that
 * are modelled.
 */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { apartFromHelp } from '../../support/help.ts';
import { onPair } from './pair.ts';

const RECORDED: readonly { readonly run: string; readonly stdout: string }[] = JSON.parse(
  readFileSync(new URL('./golden/web.json', import.meta.url), 'utf8'),
);

/** What must differ between two clusters: times, ids, addresses, sizes of disks. */
const OWN: readonly (readonly [pattern: RegExp, sign: string])[] = [
  [/BP-\d+-[\d.]+-\d+/g, '<pool>'],
  [/CID-[-0-9a-f]+/g, '<cluster>'],
  [/(?<!\d)(127\.0\.1|192\.168\.0)\.\d\b/g, '<address>'],
  [/\bm\d(?=:9866)/g, '<host>'],
  [/"(m1|0\.0\.0\.0):8485"/g, '"<any>:8485"'],
  [/(?<="last(Contact|Heartbeat\w*|BlockReport)":"?)\d+/gi, '<age>'],
  [/\b\d{4}-\d\d-\d\d \d\d:\d\d\b/g, '<date>'],
  [/(?<=totalsynctimes(="|" : "))[\d ]+/gi, '<times>'],
  // They depend on who started first, on the length of host names, and on how long everything took.
  [
    /(?<="(NumStaleStorages|TotalSyncCount|BatchesWritten|BytesWritten|LagTimeMillis|SuccessfulRe\w+|\w+InSync|\w+NumOps)" : )\d+/g,
    '<count>',
  ],
  // The real cluster has controllers. Its `-put` asks for one more status.
  [/(?<="(FileInfoOps|TotalFileOps|TotalRequests|NumOpenConnections|root)" ?: ?)\d+/g, '<count>'],
  [/(?<=^rpc_.*\} )\d+$/gm, '<count>'],
  [/(?<![\d.])\d+\.\d+(E-?\d+)?(?![\d.])/g, '<share>'],
  [/\b\d{5,}\b/g, '<n>'],
];

/** Attributes that are modelled, but that the shortened recording lacks. */
const NOT_RECORDED = /^ *"RpcAuthorization\w+" : \d+,\n/gm;

/** Headers in any order, without those that depend on the time and the transfer. */
function headersOf(head: string): string {
  const own = /^(Date|Expires|Transfer-Encoding|Content-Length|Connection):/;
  const [status, ...lines] = head.split('\n');
  return [status, ...lines.filter((line) => !own.test(line)).sort()].join('\n');
}

/** JSON in a text, with its members in the order of their names. */
function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (value === null || typeof value !== 'object') return value;
  const members = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(members.map(([name, one]) => [name, sorted(one)]));
}

function asRecorded(text: string): string {
  const lines = text.replaceAll('\r', '').replace(NOT_RECORDED, '');
  const [head = '', ...body] = /^HTTP.*\n.+/.test(lines) ? lines.split('\n\n') : ['', lines];
  const page = body
    .join('')
    .replace(/"[{[](?:[^"\\]|\\.)*"/g, (inner) =>
      JSON.stringify(sorted(JSON.parse(JSON.parse(inner)))),
    );
  return OWN.reduce((said, [from, to]) => said.replace(from, to), `${headersOf(head)}\n${page}`);
}

test('the web pages of HDFS read as on the real one', async () => {
  const prepare = [
    'hdfs dfs -mkdir -p /tmp',
    'hdfs dfs -chmod 1777 /tmp',
    'seq 50000 > f1; hdfs dfs -put f1 /tmp/f1; sleep 5',
  ];
  const timeline = [...prepare, ...RECORDED.map(({ run }) => run)].map((run) => ({
    host: 'm1',
    run,
  }));
  const played = await onPair(timeline, {
    core: { 'hadoop.prometheus.endpoint.enabled': 'true' },
    hdfs: { 'dfs.replication': 3 },
  });
  played.expectPassed();
  const commands = played.steps.filter(({ setup }) => !setup).flatMap((step) => step.commands);
  const seen = commands.slice(prepare.length).map(({ output }, at) => ({
    run: RECORDED[at]!.run,
    stdout: asRecorded(
      output.map(({ stream, text }) => (stream === 'stdout' ? text : '')).join(''),
    ),
  }));
  const recorded = RECORDED.map(({ run, stdout }) => ({ run, stdout: asRecorded(stdout) }));
  expect(apartFromHelp(seen, recorded)).toEqual(recorded);
});
