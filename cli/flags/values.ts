/** Parses and validates the values of flags. */

import { resolve } from 'node:path';
import { SIZE_LIMITS } from '../../core/base/errors/limits.ts';
import { didYouMean } from '../../core/plugin/values/names.ts';
import type { GivenLimit } from '../../features/assess/comparison/policy.ts';
import { readDuration, throwBadChoice, throwInvalidValue } from '../../features/config/values.ts';
import { MAX_PORT } from '../../features/live/gateway/endpoints.ts';
import type { ForwardedPorts, PortMap } from '../../features/serve/forwarding.ts';
import type { PortOptions } from '../../features/serve/ports.ts';
import type { JunitFormat, Shard } from '../../report/reporter.ts';

const POSITIVE_INTEGER = /^[1-9]\d{0,8}$/;

const HTTP_HEADER_VALUE = /^[\x21-\x7e]([\x20-\x7e]*[\x21-\x7e])?$/;

export interface ReporterChoice {
  /** A built-in reporter, a path to a module, or a package. */
  readonly name: string;
  /** The output file. Undefined for stdout. */
  readonly file: string | undefined;
}

export function readExecutor(text: string): 'threads' | 'inline' {
  return oneOf(text, ['threads', 'inline'] as const, 'executor');
}

export function readRunExecutor(text: string): 'threads' | 'inline' | 'real' {
  return oneOf(text, ['threads', 'inline', 'real'] as const, 'executor');
}

export function readJunitFormat(text: string): JunitFormat {
  return oneOf(text, ['full', 'xunit'] as const, 'JUnit format');
}

/** Parses a repeatable `--reporter`, such as `pretty` or `json=report.json`. The name is validated later. */
export function readReporter(
  text: string,
  previous: readonly ReporterChoice[] | undefined,
): readonly ReporterChoice[] {
  const [name = '', ...rest] = text.split('=');
  const file = rest.length > 0 ? rest.join('=') : undefined;
  if (name === '' || file === '') throwBadChoice(text, 'reporter', '`json=file`');

  const choices = [...(previous ?? []), { name, file }];
  const onStdout = choices.filter((choice) => choice.file === undefined);
  if (onStdout.length > 1) {
    const names = onStdout.map((choice) => `\`${choice.name}\``).join(' and ');
    throwInvalidValue('command-line/two-on-stdout', { names });
  }

  const withSameFile =
    file && previous?.find((choice) => choice.file && resolve(choice.file) === resolve(file));
  if (withSameFile && !file.startsWith('/dev/')) {
    throwInvalidValue('command-line/together', {
      first: `\`${withSameFile.name}\``,
      second: `\`${name}\``,
      why: `both write to ${file}`,
      hint: 'Use a separate file for each reporter.',
    });
  }

  return choices;
}

/** Parses a repeatable `--param`, such as `cut=90s`. */
export function readParam(
  text: string,
  previous: Readonly<Record<string, string>> | undefined,
): Readonly<Record<string, string>> {
  const [, name, value] = /^([A-Za-z][\w-]*)=(.*)$/s.exec(text) ?? [];
  if (name === undefined || value === undefined)
    return throwInvalidValue('command-line/bad-param', { text });
  return { ...previous, [name]: value };
}

/** Parses a shard, such as `2/8` for the second of eight. */
export function readShard(text: string): Shard {
  const [, index, count] = /^([1-9]\d{0,5})\/([1-9]\d{0,5})$/.exec(text.trim()) ?? [];
  const shard = { index: Number(index), count: Number(count) };
  return shard.index <= shard.count ? shard : throwInvalidValue('command-line/bad-shard', { text });
}

export function readRuns(text: string): number {
  return readCount(text, 'number of storms');
}

export function readRunBudget(text: string): number {
  return readCount(text, 'number of runs');
}

export function readRetries(text: string): number {
  if (/^\d+$/.test(text)) return Number(text);
  throwBadChoice(text, 'number of retries', 'a whole number');
}

function readCount(text: string, what: string): number {
  if (POSITIVE_INTEGER.test(text)) return Number(text);
  throwBadChoice(text, what, 'a whole number of at least 1');
}

export function readJobs(text: string): number {
  const jobs = Number(text);
  if (!/^\d+$/.test(text) || jobs < 1 || jobs > SIZE_LIMITS.jobs.most) {
    throwInvalidValue('command-line/bad-jobs', { text, most: SIZE_LIMITS.jobs.most });
  }
  return jobs;
}

/** Parses start-up times by role, such as `NameNode=10m,DataNode=1m`, into milliseconds. */
export function readStartTimes(texts: string, previous: Readonly<Record<string, number>> = {}) {
  const pairs = texts.split(',').map((text) => {
    const [, role, time] = /^\s*([^=\s]+)\s*=\s*(\S+)\s*$/.exec(text) ?? [];
    if (role !== undefined && time !== undefined) return [role, readDuration(time) / 1_000];
    return throwBadChoice(text, 'start-up time', 'a role and a duration, such as NameNode=10m');
  });
  return { ...previous, ...Object.fromEntries(pairs) };
}

/** Parses a repeatable outage limit: `90s`, or `YARN=20m` for one service. */
export function readLimit(text: string, previous: readonly GivenLimit[] = []): GivenLimit[] {
  const [, service, time = text] = /^\s*([^=]*[^=\s])\s*=(.*)$/.exec(text) ?? [];
  const limit = { limitMs: readDuration(time) / 1_000, from: '`--limit`' };
  return [...previous, service === undefined ? limit : { service, ...limit }];
}

/** Parses a repeatable `name=reason`. */
export function readAcceptance(text: string, previous: Readonly<Record<string, string>> = {}) {
  const [, name, reason] = /^\s*([^=]*[^=\s])\s*=\s*(\S.*)$/s.exec(text) ?? [];
  if (name !== undefined && reason !== undefined) return { ...previous, [name]: reason.trim() };
  return throwBadChoice(text, 'acceptance', 'the name of a difference, `=`, and your reason');
}

/** Parses a port; 0 selects a free one. */
export function readPort(text: string): number {
  if (/^\d{1,5}$/.test(text) && Number(text) <= MAX_PORT) return Number(text);
  throwBadChoice(text, 'port', `a number from 0 to ${MAX_PORT}, 0 for a free port`);
}

/** Parses a repeatable port option, such as `2181` or `m1=2181`. */
export function readPorts(text: string, previous: PortOptions = {}): PortOptions {
  const [, host, port = ''] = /^(?:([^=\s]+)=)?(\d{1,5})$/.exec(text) ?? [];
  if (port === '' || Number(port) > MAX_PORT) throwInvalidValue('serve/bad-port', { text });
  if (host === undefined) return { ...previous, first: Number(port) };
  return { ...previous, byHost: { ...previous.byHost, [host]: Number(port) } };
}

/** Accepts only characters that are valid in an HTTP header. Rejects an empty token, which would let anyone in. */
export function readToken(text: string): string {
  if (HTTP_HEADER_VALUE.test(text)) return text;
  return throwInvalidValue('serve/bad-token', { text });
}

/** Parses a repeatable port mapping: `m1:3888`, or `m1:3888=23888` to choose the local port. */
export function readPortMap(
  text: string,
  previous: Readonly<Record<string, PortMap>> = {},
): Readonly<Record<string, PortMap>> {
  const [, name = '', port, localPort = port] =
    /^([^:=\s]+):(\d{1,5})(?:=(\d{1,5}))?$/.exec(text) ?? [];
  if (port === undefined) {
    const choices = 'a name and a port, optionally with a local port: `m1:3888`, `m1:3888=23888`';
    throwBadChoice(text, 'port of a host', choices);
  }
  return { ...previous, [name]: { ...previous[name], [Number(port)]: Number(localPort) } };
}

/** Parses one `--forward`. It is like {@link readPortMap}, and the port may name its protocol. */
export function readForward(
  text: string,
  previous: Readonly<Record<string, ForwardedPorts>> = {},
): Readonly<Record<string, ForwardedPorts>> {
  const protocol = /\/(tcp|udp)(?==|$)/;
  const suffix = protocol.exec(text)?.[1] === 'udp' ? '/udp' : '';
  const [name, ports] = Object.entries(readPortMap(text.replace(protocol, '')))[0]!;
  const [port, localPort] = Object.entries(ports)[0]!;
  return { ...previous, [name]: { ...previous[name], [port + suffix]: localPort } };
}

/** Parses `--break`: a step's line number, or `failure`. */
export function readBreakpoint(text: string): number | 'failure' {
  if (POSITIVE_INTEGER.test(text)) return Number(text);
  if (text === 'failure') return text;
  throwBadChoice(text, 'breakpoint', 'the line of a step, or `failure`');
}

function oneOf<T extends string>(text: string, choices: readonly T[], what: string): T {
  const match = choices.find((choice) => choice === text);
  const names = choices.map((choice) => `\`${choice}\``).join(' or ');
  return match ?? throwBadChoice(text, what, names, didYouMean(text, choices));
}
