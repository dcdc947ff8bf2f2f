/** Bugs in the scripts of the modelled release: which releases differ, and the notes that a run gets. */

import type { System } from '../../../core/plugin/index.ts';
import { launchContextOf, msg, type ReleaseTable } from '../../../core/plugin/internal.ts';
import { HBASE_VERSION } from '../conf/places.ts';

const STOP_WAITS = 'stop-hbase-waits';
const EXIT_FAILS = 'shell-exit-fails';
const NO_DEFAULT_TIMEOUT = 'HBASE-18392';

export const SCRIPT_DIFFERENCES: ReleaseTable['differences'] = [
  {
    before: '2.6.3',
    except: [{ since: '2.5.12', before: '2.6' }],
    behaviour: STOP_WAITS,
    about: '`stop-hbase.sh` waits for the master',
    source: 'the history of `hbase-common.sh`',
  },
  {
    before: '2.5',
    behaviour: EXIT_FAILS,
    about: '`hbase shell -n` fails if it reads `exit` from stdin',
    source: 'the release note of HBASE-26469, and a run of the 2.4.17 shell',
  },
  ...[{ before: '2.0' }, { since: '3.0' }].map((range) => ({
    ...range,
    fixedBug: NO_DEFAULT_TIMEOUT,
    source: 'the history of `rolling-restart.sh`',
  })),
];

/** The real script waits only for a process marked `proc_stop-master-command`, but a master has `proc_master`. */
export function noteEarlyReturn(sys: System): void {
  if (sys.release.behaviours.includes(STOP_WAITS) || launchContextOf(sys).isGenerated) return;
  sys.caveat({
    notModelled: msg`[stop-hbase-early-return] the early return of stop-hbase.sh`,
    what: msg`[stop-hbase-waited] the simulated script waits for the shutdown, but the ${releaseName(sys)} script does not (since HBASE-29400), so a real runbook must wait until HMaster has exited`,
    isLenient: true,
  });
}

/** Without a default for `--movetimeout`, `graceful_stop.sh` takes the host for that option's value. */
export function needsMoveTimeout(sys: System): boolean {
  return !sys.release.fixedBugs.includes(NO_DEFAULT_TIMEOUT);
}

export function treatsExitAsError(sys: System): boolean {
  return sys.release.behaviours.includes(EXIT_FAILS);
}

export function noteNothingRestarted(sys: System): void {
  sys.caveat({
    bug: NO_DEFAULT_TIMEOUT,
    release: releaseName(sys),
    what: msg`[graceful-restarts-nothing] \`rolling-restart.sh --graceful\` restarts nothing, in this run too, unless you add \`--movetimeout SECONDS\``,
  });
}

function releaseName({ release }: System): string {
  return `HBase ${release.versions.hbase ?? HBASE_VERSION}`;
}
