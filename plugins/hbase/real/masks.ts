/** The output of HBase's commands that `compare` masks, because it depends on the machine or the moment. */

import type { RealDefinition } from '../../../core/plugin/real.ts';

export const MASKS: RealDefinition['masks'] = [
  // Older saved outcomes lack this line.
  [/^.*stopping \w+, logging to .*$/, ''],
  // Masks the progress dots, of which the stop scripts print one per second.
  [/^(.*stopping \w+)\.*$/, '$1'],
  [/,\d+,\d{13}\b/g, ',…'],
  // The same start time, in the encoded name of a WAL.
  [/(?<=%(25)?2C)\d{13}\b/g, '…'],
  [/^Took [\d.]+ seconds\s*$/, ''],

  // A frame of a JRuby stack trace.
  [/^\s+\S+ at (\S+\.(java|rb)|\(hbase\)):\d+$/, ''],
  // On the client of HBase 2.6, the shell repeats its prompt after a statement, and does not count lines.
  [/(?<=^hbase:\d+:0> .*)hbase:\d+:0>$/, ''],
  [/^hbase:\d+(?=:\d+>)/, 'hbase:<n>'],

  // The load in `status` and `hbck`, which includes the requests of the daemons themselves.
  [/\b(requestsPerSecond|(used|max)HeapMB|(read|filteredRead|write)RequestsCount)=[\d.]+/g, '$1=…'],
  [/^Aggregate load: \d+/, 'Aggregate load: …'],
  [/^Number of requests: [1-9]\d*$/, 'Number of requests: …'],
  // An outcome cuts these long lines off at a varying place: a server's line, and then a region's.
  [/(requestsPerSecond=.*, totalCompactingKVs=\d+),.*/, '$1, …'],
  [/, completeSequenceId=.*/, ', …'],
];
