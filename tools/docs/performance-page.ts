/** The tables of docs/evidence/performance.md, from what `npm run bench -- --save` has measured. */

import { readFileSync } from 'node:fs';
import { COMPARISONS, DOCUMENTED, type Row } from '../../bench/documented.ts';
import { filledIn, table } from './markdown.ts';

export function performancePage(): string {
  const { node, cores, processor, figures } = JSON.parse(
    readFileSync('bench/figures.json', 'utf8'),
  );
  const shown = (name: string): string => {
    const value: number | undefined = figures[name];
    if (value === undefined) return 'not measured';
    // These rows name their units.
    if (name.startsWith('relay:')) return value.toFixed(value < 10 ? 1 : 0);
    if (name.includes('memory')) return `${Math.round(value)} MB`;
    return value < 1_000 ? `${Math.round(value)} ms` : `${(value / 1_000).toFixed(1)} s`;
  };
  const tableOf = (head: readonly string[], rows: readonly Row[]) =>
    table(
      head,
      rows.map(([title, ...names]) => [title, ...names.map(shown)]),
    );
  return filledIn('docs/evidence/performance.md', {
    machine: `Machine: ${cores} cores${processor ? `, ${processor}` : ''}, Linux, Node ${node.slice(1)}.`,
    commands: tableOf(['Command', 'Small', 'Large'], DOCUMENTED.commands),
    busy: tableOf(
      ['Workload', 'CPU time', 'Peak memory', 'Ten times as long: CPU time', 'Peak memory'],
      DOCUMENTED.busy,
    ),
    labs: tableOf(['Lab', 'One thread', 'A thread per host'], DOCUMENTED.labs),
    engine: tableOf(['Scenario', 'Time'], DOCUMENTED.engine),
    sweeps: tableOf(['Scenario', 'CPU time', 'Peak memory'], DOCUMENTED.sweeps),
    files: tableOf(['Executor', 'CPU time', 'Peak memory'], DOCUMENTED.files),
    large: tableOf(['Scenario', 'CPU time', 'Peak memory'], DOCUMENTED.large),
    software: tableOf(['Scenario', 'Simulated', 'Real'], COMPARISONS.software),
    docker: tableOf(['Project', 'Quorate', 'Docker'], COMPARISONS.docker),
    toxiproxy: tableOf(['Case', 'Quorate', 'Toxiproxy', 'Docker'], COMPARISONS.toxiproxy),
    others: tableOf(['Case', 'Quorate', 'The other tool'], COMPARISONS.others),
  });
}
