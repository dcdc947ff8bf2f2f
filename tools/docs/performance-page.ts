/** The tables of docs/evidence/performance.md, from what `npm run bench -- --save` has measured. */

import { readFileSync } from 'node:fs';
import { COMPARED, DOCUMENTED, type Row } from '../../bench/documented.ts';
import { filledIn, table } from './markdown.ts';

export function performancePage(): string {
  const { node, cores, processor, figures } = JSON.parse(
    readFileSync('bench/figures.json', 'utf8'),
  );
  const shown = (name: string): string => {
    const value: number | undefined = figures[name];
    if (value === undefined) return 'not measured';
    if (name.includes('memory')) return `${Math.round(value)} MB`;
    if (/^(reads|writes)/.test(name)) return `${Math.round(value / 1_000)},000`;
    return value < 1_000 ? `${Math.round(value)} ms` : `${(value / 1_000).toFixed(1)} s`;
  };
  const tableOf = (head: readonly string[], rows: readonly Row[]) =>
    table(
      head,
      rows.map(([title, ...names]) => [title, ...names.map(shown)]),
    );
  const served = SERVED.map(([title, name]): Row => [title, name, `${name}, Apache`]);
  const compared = COMPARED.map((name) => {
    const factor = Math.round(figures[`${name}, theirs`] / figures[name]) || '';
    return [`\`${name}\``, shown(name), shown(`${name}, theirs`), `${factor}`];
  });
  return filledIn('docs/evidence/performance.md', {
    machine: `Machine: ${cores} cores${processor ? `, ${processor}` : ''}, Linux, Node ${node.slice(1)}.`,
    labs: tableOf(['Lab', 'One thread', 'A thread per host'], DOCUMENTED.labs),
    engine: tableOf(['Scenario', 'Time'], DOCUMENTED.engine),
    sweeps: tableOf(['Scenario', 'CPU time', 'Peak memory'], DOCUMENTED.sweeps),
    files: tableOf(['Executor', 'CPU time', 'Peak memory'], DOCUMENTED.files),
    large: tableOf(['Scenario', 'CPU time', 'Peak memory'], DOCUMENTED.large),
    compared: table(['Scenario', 'Simulated', 'Real', 'Times as fast'], compared),
    served: tableOf(['', 'Quorate', 'Apache'], served),
  });
}

const SERVED = [
  ['Start to first write, one server', 'cold start to the first write, one server'],
  ['Start to first write, three servers', 'cold start to the first write, three servers'],
  ['Failover, until a new session opens', 'fail-over, a new session'],
  ['Reads per second, one server', 'reads, one server'],
  ['Reads per second, three servers', 'reads, three servers'],
  ['Writes per second, one server', 'writes, one server'],
  ['Writes per second, three servers', 'writes, three servers'],
  ['Memory when idle, one server', 'memory at rest, one server'],
  ['Memory when idle, three servers', 'memory at rest, three servers'],
  ['Memory after load, one server', 'memory after load, one server'],
  ['Memory after load, three servers', 'memory after load, three servers'],
] as const;
