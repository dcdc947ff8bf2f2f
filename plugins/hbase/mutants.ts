/** Deliberate bugs for mutation testing. Each breaks one rule, to prove that an invariant detects the violation. */

export const MUTANTS = {
  'acknowledge-early': 'Acknowledges an edit before the DataNodes have it',
  'skip-fence': 'Assigns the regions of a lost server without taking its logs away',
  'skip-split': 'Assigns the regions of a lost server without splitting its logs',
  'publish-old-meta': 'Publishes the last server of hbase:meta, not the new one',
  'skip-store-fence': 'Lets the master before go on with its procedures',
  'lose-daughter': 'Forgets the second region of a split',
  'accept-the-dead': 'Accepts reports of servers whose crash is being processed',
  'foreign-znode': 'Writes to the znodes of another cluster',
} as const;

export type HBaseMutant = keyof typeof MUTANTS;
