/** Deliberate bugs for mutation testing. Each breaks one rule, to prove that an invariant detects the violation. */

export const MUTANTS = {
  'acknowledge-early': 'Acknowledges an edit before the DataNodes have it',
  'skip-fence': "Reassigns a lost server's regions without fencing its logs",
  'skip-split': "Reassigns a lost server's regions without splitting its logs",
  'publish-old-meta': 'Publishes the previous location of hbase:meta instead of the new one',
  'skip-store-fence': 'Lets the previous master continue its procedures',
  'lose-daughter': 'Drops the second daughter region of a split',
  'accept-the-dead': 'Accepts reports from servers whose crash is being processed',
  'foreign-znode': "Writes to another cluster's znodes",
} as const;

export type HBaseMutant = keyof typeof MUTANTS;
