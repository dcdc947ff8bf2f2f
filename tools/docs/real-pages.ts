/** What the docs say about the real software: what real hosts support, and the compared scenarios. */

import { loggedEventFields } from '../../features/apache/hosts/daemons.ts';
import { loadRealPlugins } from '../../features/apache/plugins.ts';
import { differsInResult, KNOWN_DIFFERENCES } from '../../test/real/known-differences.ts';
import { code, filledIn, mergeRows, table } from './markdown.ts';
import { supportTables } from './real-support.ts';
import { savedEvidence } from './saved-evidence.ts';
import { scenarios } from './scenarios.ts';

export async function realPage(): Promise<string> {
  const plugins = await loadRealPlugins();
  const roles = plugins.flatMap((side) => Object.values(side.roles ?? {}));
  if (roles.length === 0) throw new Error('docs/real.md needs dist/; run `npm run build` first');
  const signs = roles.flatMap((role) => role.events ?? []);
  const events = new Map(signs.map((sign) => [sign.kind, loggedEventFields(sign).sort()]));
  const rows = [...events].map(([kind, fields]) => [code(kind), fields.map(code).join(', ')]);
  return filledIn('docs/real.md', {
    support: await supportTables(plugins),
    events: table(['Event', 'Fields'], mergeRows(rows, 0, ', ')),
  });
}

/** The README, with the number of compared scenarios. */
export function readmePage(): string {
  const all = scenarios.filter(savedEvidence);
  const differing = all
    .flatMap(({ name }) => KNOWN_DIFFERENCES[name] ?? [])
    .filter(differsInResult);
  const compared = `Quorate was developed against ${all.length} scenarios that also ran [on real ZooKeeper, Hadoop and HBase clusters](docs/evidence/scenarios.md), and ${all.length - differing.length} of them have the same result.`;
  return filledIn('README.md', { compared });
}
