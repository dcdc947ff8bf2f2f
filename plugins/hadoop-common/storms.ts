/** The decommissioning commands that `explore` injects, for HDFS and YARN. */

import type { OperatorCommand } from '../../core/plugin/index.ts';
import { EXCLUDED_HOST_IS_LISTED } from './identifiers.ts';

export interface DecommissionOptions {
  readonly kind: string;
  readonly masters: readonly string[];
  readonly workers: readonly string[];
  /** The path of the exclude file. `conf` holds the settings that point the masters to this file. */
  readonly path: string;
  readonly conf: Readonly<Record<string, unknown>>;
  readonly refresh: string;
  /** A command that lists all workers. If given, an audit checks that an excluded worker is still listed. */
  readonly list?: string;
}

/** For each worker, a command that excludes it on all masters and refreshes them, and one that undoes it. */
export function decommissionCommands(exclusion: DecommissionOptions): OperatorCommand[] {
  const { kind, masters, workers, path, conf, refresh, list } = exclusion;
  const onMasters = (run: string) => ({ host: masters, 'at once': true, run, exit: 'any' });
  const exclude = (text: string) => `echo ${text} > ${path}; sleep 1; ${refresh}`;
  const undo = onMasters(exclude("'#'"));

  return (workers.length > 1 ? workers : []).map((worker) => {
    // Audit only workers that the master listed before their exclusion. A marker file records that.
    const [isListed, marker] = [`${list} | grep -qw ${worker}`, `${path}.${worker}`];
    const mark = list ? ` && ${isListed} && touch ${marker}` : '';
    const audit = {
      name: EXCLUDED_HOST_IS_LISTED,
      host: masters,
      run: `test ! -e ${marker} || ${isListed}`,
      every: '30s',
    };

    return {
      kind,
      undo,
      conf: { ...conf, [path]: '#\n' },
      step: onMasters(`(${exclude(worker)}${mark}) &`),
      ...(list && { audit }),
    };
  });
}
