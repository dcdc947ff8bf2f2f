/** Reads znodes, HDFS, files and logs from the hosts of a paused run. No virtual time passes. */

import { msg, TranslatableError } from '../../../core/base/errors/message.ts';
import type { HostPlan } from '../../../core/plugin/declarations/define.ts';
import type { PlainValue } from '../../../core/simulator/kernel/codec.ts';
import type { ProbeHost } from '../../../features/interactive/shell/typed-completion.ts';
import type { InspectRequest, InspectResult } from '../protocol.ts';

type Answer = { readonly [key: string]: PlainValue };

const EMPTY: InspectResult = { names: [], text: undefined, facts: {} };

export async function inspect(
  request: InspectRequest,
  hosts: readonly HostPlan[],
  probeHost: ProbeHost,
): Promise<InspectResult> {
  const { what, host, path } = request;
  if (what === 'file') return fileAt(host, path, probeHost);
  if (what === 'log') return logOf(hosts.find(({ name }) => name === host)!, path, probeHost);

  const { program, view } = VIEWS[what];
  const names = [host, ...hosts.map(({ name }) => name).filter((name) => name !== host)];

  const answers: Answer[] = [];
  for (const name of names) {
    const answer = await probeHost(name, { kind: 'view', program, view, argument: path });
    if (answer !== null) answers.push(answer as Answer);
  }

  // Prefer a serving server: a standby, or a server outside the quorum, can have stale data.
  const best = answers.find(({ serving }) => serving === true) ?? answers[0];
  if (!best) throw new TranslatableError(msg`[no-runs] no ${program} is running`);
  if (best.exists === false)
    throw new TranslatableError(msg`[does-not-exist] ${path} does not exist`);
  return formatView(best);
}

const VIEWS = {
  znode: { program: 'QuorumPeerMain', view: 'znode' },
  hdfs: { program: 'NameNode', view: 'path' },
} as const;

/** Fields of a view that are shown separately or not at all. */
const HIDDEN_FIELDS = ['path', 'serving', 'exists', 'children', 'data', 'mode', 'zxid', 'acl'];

function formatView({ children, data, acl, ...facts }: Answer): InspectResult {
  const shownFacts = Object.entries(facts).filter(([name]) => !HIDDEN_FIELDS.includes(name));
  const aclEntries = (acl as readonly Answer[] | undefined)?.map(
    ({ scheme, id, perms }) => `${scheme}:${id}:${formatPermissions(Number(perms))}`,
  );
  return {
    names: (children as readonly string[] | undefined) ?? [],
    text: data instanceof Uint8Array ? decodeOrHexDump(data) : undefined,
    facts: {
      ...Object.fromEntries(shownFacts.map(([name, value]) => [name, String(value)])),
      ...(aclEntries && { acl: aclEntries.join(', ') }),
    },
  };
}

/** Formats permissions with the letters and in the order that `getAcl` prints. */
function formatPermissions(perms: number): string {
  const bits = { c: 4, d: 8, r: 1, w: 2, a: 16 };
  return Object.entries(bits)
    .filter(([, bit]) => perms & bit)
    .map(([letter]) => letter)
    .join('');
}

async function fileAt(host: string, path: string, probeHost: ProbeHost): Promise<InspectResult> {
  const names = await probeHost(host, { kind: 'names', path });
  if (Array.isArray(names)) return { ...EMPTY, names: names as string[] };

  const file = (await probeHost(host, { kind: 'file', path })) as Answer | null;
  if (!(file?.content instanceof Uint8Array))
    throw new TranslatableError(msg`[engine-no-file] ${host} has no file ${path}`);

  const { content, synced } = file;
  const lost = synced instanceof Uint8Array ? content.length - synced.length : 0;

  return {
    ...EMPTY,
    text: decodeOrHexDump(content),
    facts: {
      size: msg`[bytes] ${content.length} bytes`,
      ...(lost > 0 && { 'not synced': msg`[bytes] ${lost} bytes` }),
    },
  };
}

/** `/` lists the daemons of a host, and `/NameNode` is the log of that daemon. */
async function logOf(host: HostPlan, path: string, probeHost: ProbeHost): Promise<InspectResult> {
  const { name, roles } = host;
  if (path === '/') return { ...EMPTY, names: roles };
  const program = path.slice(1);
  const log = (await probeHost(name, { kind: 'log', program })) as Answer | null;
  if (!(log?.content instanceof Uint8Array))
    throw new TranslatableError(msg`[engine-no-log] ${program} has no log on ${name}`);
  const size = msg`[bytes] ${log.content.length} bytes`;
  return { ...EMPTY, text: decodeOrHexDump(log.content), facts: { size } };
}

const DUMP_LINE_BYTES = 16;
const DUMP_HEX_WIDTH = DUMP_LINE_BYTES * 'ff '.length - 1;

/** Decodes text. Binary data becomes a hex dump like that of `xxd`. */
function decodeOrHexDump(bytes: Uint8Array): string {
  if (!bytes.includes(0)) return new TextDecoder().decode(bytes);
  const lines: string[] = [];
  for (let at = 0; at < bytes.length; at += DUMP_LINE_BYTES) {
    const part = [...bytes.subarray(at, at + DUMP_LINE_BYTES)];
    const hex = part.map((byte) => byte.toString(16).padStart(2, '0')).join(' ');
    const text = part.map((byte) => (isPrintableAscii(byte) ? String.fromCharCode(byte) : '.'));
    lines.push(
      `${at.toString(16).padStart(8, '0')}: ${hex.padEnd(DUMP_HEX_WIDTH)}  ${text.join('')}`,
    );
  }
  return lines.join('\n');
}

function isPrintableAscii(byte: number): boolean {
  return byte > 31 && byte < 127;
}
