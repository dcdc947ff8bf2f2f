/** The pages on evidence, with their tables of the compared scenarios. */

import { filledIn } from './markdown.ts';
import { comparedTables } from './real-pages.ts';

export function proofPage(): string {
  return filledIn('docs/evidence/proof.md', { 'real totals': comparedTables().totals });
}

export function fidelityPage(): string {
  return filledIn('docs/evidence/fidelity.md', { 'real scenarios': comparedTables().differences });
}
