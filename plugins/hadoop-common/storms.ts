/** What the storms of HDFS, YARN and HBase share. */

import type { OperatorCommand } from '../../core/plugin/index.ts';

/** Matches the title of a storm after which service does not return. */
export const OUTAGE = /^.*(after healing|while a fault lasts)/;

export interface Exclusion {
  readonly kind: string;
  readonly masters: readonly string[];
  readonly workers: readonly string[];
  /** The file that lists the excluded hosts, and the `conf:` that names it. */
  readonly path: string;
  readonly conf: Readonly<Record<string, unknown>>;
  readonly refresh: string;
}

/** For each worker, the operator lists it on all masters and tells them. Later it may come back. */
export function decommissions(exclusion: Exclusion): OperatorCommand[] {
  const { kind, masters, workers, path, conf, refresh } = exclusion;
  const listing = (text: string, end: string) => ({
    host: masters,
    'at once': true,
    run: `(echo ${text} > ${path}; sleep 1; ${refresh})${end}`,
    exit: 'any',
  });
  return (workers.length > 1 ? workers : []).map((worker) => ({
    kind,
    step: listing(worker, ' &'),
    undo: listing("'#'", ''),
    conf: { ...conf, [path]: '#\n' },
  }));
}
