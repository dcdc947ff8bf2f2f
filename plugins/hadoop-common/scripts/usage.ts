/** `hadoop_generate_usage`: the help of a script in two columns. */

import type { Subcommand } from './subcommands.ts';

const COMMON_OPTIONS: Readonly<Record<string, string>> = {
  '--buildpaths': 'without effect',
  '--config dir': 'read the configuration from here',
  '--debug': 'without effect',
  '--help': 'show this text',
  '--hostnames list[,of,host,names]': 'with --workers: these hosts',
  '--hosts filename': 'with --workers: the hosts in this file',
  '--loglevel level': 'log from this level on',
  '--workers': 'run on every worker, through ssh',
};

const KINDS = { admin: 'Admin', client: 'Client', daemon: 'Daemon' };

export function usageOf(
  command: string,
  subcommands: Readonly<Record<string, Subcommand>>,
  moreOptions: Readonly<Record<string, string>> = {},
  takesClass = false,
): string {
  const all = Object.entries(subcommands);
  const names = Object.keys(subcommands);
  const options = Object.entries({ ...COMMON_OPTIONS, ...moreOptions });
  const sections = Object.entries(KINDS).flatMap(([kind, title]) => {
    const ofKind = all.filter(([, subcommand]) => subcommand.kind === kind);
    if (ofKind.length === 0) return [];
    const rows = ofKind.map(([name, { about }]) => [name, about ?? 'not modelled'] as const);
    return ['', `    ${title} Commands:`, '', ...columns(rows, widest(names))];
  });

  return [
    `Usage: ${command} [OPTIONS] SUBCOMMAND [SUBCOMMAND OPTIONS]`,
    ...(takesClass ? [` or    ${command} [OPTIONS] CLASSNAME [CLASSNAME OPTIONS]`] : []),
    '',
    '  OPTIONS is none or any of:',
    '',
    ...columns(options, widest(options.map(([name]) => name))),
    '',
    '  SUBCOMMAND is one of:',
    '',
    ...sections,
    '',
  ].join('\n');
}

const widest = (texts: readonly string[]): number => Math.max(...texts.map(({ length }) => length));

function columns(rows: readonly (readonly [string, string])[], width: number): string[] {
  const sorted = [...rows].sort(([a], [b]) => (a < b ? -1 : 1));
  return sorted.map(([name, about]) => `${name.padEnd(width)}   ${about}`);
}
