/** The pages on evidence: the compared scenarios, the invariants about clients and the deliberate errors are read from the code. */

import { asSentence } from '../../core/scenario/schema/words.ts';
import { MUTANTS } from '../../core/zookeeper/mutants.ts';
import { CLIENT_INVARIANTS } from '../../plugins/zookeeper/invariants/index.ts';
import { code, filledIn, table } from './markdown.ts';
import { comparedTables } from './real-pages.ts';

export function proofPage(): string {
  return filledIn('docs/evidence/proof.md', { 'real totals': comparedTables().totals });
}

export function fidelityPage(): string {
  return filledIn('docs/evidence/fidelity.md', { 'real scenarios': comparedTables().differences });
}

export function invariantsPage(): string {
  const invariants = Object.entries(CLIENT_INVARIANTS).map(([name, { summary }]) => [
    code(name),
    asSentence(summary),
  ]);
  const mutants = Object.entries(MUTANTS).map(([name, about]) => [code(name), asSentence(about)]);
  return filledIn('docs/contributing/invariants.md', {
    invariants: table(['Invariant', 'Guarantee'], invariants),
    mutants: table(['Mutant', 'Bug'], mutants),
  });
}
