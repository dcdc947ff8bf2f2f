/** `{ log: QuorumPeerMain, host: m2, contains: … }`: checks the log of a process. */

import {
  defineExpectation,
  type TraceValue,
  type Truth,
  t,
  type Verdict,
} from '../../../core/plugin/index.ts';
import { concat, joinTexts, msg, preferringRoles, render } from '../../../core/plugin/internal.ts';
import {
  checkedHosts,
  decisiveResults,
  HOST_OPTIONS,
  hostConflict,
  narrowsHosts,
  overHosts,
} from './hosts.ts';
import { CONTAINS_OPTION, noPower, roleOf, subjectConflict, textMatcher } from './subject.ts';
import { scanAnswer } from './text-scan.ts';

export const log = defineExpectation({
  summary:
    "Checks a process's log, even after the process has exited. After a fault, only a new line satisfies it",
  options: {
    log: preferringRoles(t.selector({ about: 'the program, as `jps` prints it' })),
    ...HOST_OPTIONS,
    contains: CONTAINS_OPTION,
    is: t.matcher(undefined, { about: 'its full content', optional: true }),
  },
  example: { log: 'QuorumPeerMain', host: 'm2', contains: 'LEADING' },
  commands: {
    'On the host': "grep -F '<contains>' LOGFILE",
  },
  noCommand:
    'If the file is moved or deleted while the process is running, the check still sees what the process writes.',
  conflict: (options) =>
    subjectConflict(options.log) ?? hostConflict(options, !narrowsHosts(options.log)),
  kinds: () => [],
  probes(options, world) {
    const program = roleOf(options.log);
    return checkedHosts(options, world, options.log).map((host) => ({
      kind: 'log',
      host,
      program,
    }));
  },
  check(options, world, answers, probes = []) {
    const program = roleOf(options.log);
    const wanted = textMatcher(options);

    const lineCounts = new Map<string, number>();
    const seen = checkedHosts(options, world, options.log).map((host, at) => {
      if (!world.isPowered(host)) return { host, holds: 'unknown', said: noPower(host) } as const;

      const wholeScan = scanAnswer(answers[at], options, wanted);
      if (!wholeScan)
        return { host, holds: false, said: msg`[saw-no-log] ${program} on ${host} has no log` };

      // What the matcher forbids must not be in an old line either. The new lines come last, to give the captures.
      const newScan = scanAnswer(newPartOf(answers[at]), probes[at]!, wanted);
      const holdsForAll = !wanted || world.test(wanted, wholeScan.excerpt);
      const scan = (holdsForAll && newScan) || wholeScan;
      lineCounts.set(host, scan.matchingLines);
      if (holdsForAll && wanted && newScan && !world.test(wanted, newScan.excerpt)) {
        const said = msg`[log-only-earlier] the log of ${program} on ${host} matches only in earlier lines; those since the last fault, or in the check's window, count`;
        return { host, holds: false, said };
      }

      const { lastLines, nearest } = scan;
      const matched = scan.matched(wanted, world);
      const quote = matched
        ? msg`[log-contains] the log of ${program} on ${host} contains: ${matched}`
        : msg`[log-ends] the log of ${program} on ${host} ends with: ${lastLines}`;
      const said = nearest ? concat`${quote}\n${nearest}` : quote;
      return { host, holds: holdsForAll, said };
    });
    const result = overHosts(options, seen, options.log);

    return render({
      ...result,
      holdsOn: occurrences(result, lineCounts),
      absent: answers.every((answer) => answer === null) ? `no ${program} wrote a log` : undefined,
      saw: joinTexts(
        decisiveResults(seen, result.holds).map(({ said }) => said),
        '\n',
      ),
    });
  },
});

/** Undefined if the whole log counts. */
function newPartOf(answer: TraceValue | undefined): TraceValue | undefined {
  const file = answer as { oldBytes?: number };
  if (file.oldBytes === undefined) return undefined;
  return { ...file, start: file.oldBytes };
}

/** A log keeps its lines, so its check stays true. For `whenever`, each further line counts like a further host. */
function occurrences(
  { holds, holdsOn }: Pick<Verdict<Truth>, 'holds' | 'holdsOn'>,
  lineCounts: ReadonlyMap<string, number>,
): string[] {
  if (holdsOn) return holdsOn.map((host) => `${lineCounts.get(host)} on ${host}`);
  return holds === true ? [`${Math.min(...lineCounts.values())} on all`] : [];
}
