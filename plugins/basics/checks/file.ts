/** `{ file: /etc/hosts, host: m1, contains: … }`: checks a file on a host. */

import {
  defineExpectation,
  type Matcher,
  type TraceValue,
  t,
  textOf,
} from '../../../core/plugin/index.ts';
import {
  concat,
  joinTexts,
  MAX_SHOWN_LINES,
  matcherToMessage,
  msg,
  render,
  type Text,
} from '../../../core/plugin/internal.ts';
import { checkedHosts, decisiveResults, HOST_OPTIONS, hostConflict, overHosts } from './hosts.ts';
import { absenceConflict, CONTAINS_OPTION, noPower, textMatcher } from './subject.ts';
import { scanAnswer, type TextScan } from './text-scan.ts';

export const file = defineExpectation({
  summary: 'Checks whether a file exists on a host, what it contains, and what has been synced',
  options: {
    file: t.path({ about: 'its absolute path' }),
    ...HOST_OPTIONS,
    exists: t.bool({ about: 'whether it exists', optional: true }),
    is: t.matcher(undefined, { about: 'its full content', optional: true }),
    contains: CONTAINS_OPTION,
    synced: t.bool({ about: 'check only the part that survives a power loss', default: 'false' }),
  },
  example: { file: '/root/zookeeper-3.8.4/data/myid', host: 'm1', is: '1' },
  commands: {
    'On the host': 'cat <file>',
  },
  noCommand: 'No command shows what is `synced`; only a power failure reveals it.',
  conflict: (options) =>
    hostConflict(options, true) ?? absenceConflict(options, ['is', 'contains', 'synced']),
  kinds: () => [],
  probes(options, world) {
    const probe = { kind: 'file', path: options.file, withWrittenBack: options.synced } as const;
    return checkedHosts(options, world).map((host) => ({ ...probe, host }));
  },
  check(options, world, answers) {
    const { file, exists, synced } = options;
    const wanted = textMatcher(options);
    const seen = checkedHosts(options, world).map((host, at) => {
      if (!world.isPowered(host)) return { host, holds: 'unknown', said: noPower(host) } as const;

      const answer = answers[at] ?? null;
      if (answer === null)
        return { host, holds: exists === false, said: msg`[saw-no-file] no ${file} on ${host}` };

      const part = synced ? 'synced' : 'content';
      const scan = scanAnswer(answer, options, wanted, part);
      const holds = exists !== false && (!wanted || world.test(wanted, scan?.excerpt ?? ''));

      const matched = scan && scan.lineCount > 1 && scan.matched(wanted, world);
      if (matched)
        return { host, holds, said: msg`[file-contains] ${file} on ${host} contains: ${matched}` };

      const text = scan
        ? shownText(scan, (answer as Record<string, TraceValue>)[part], wanted)
        : '';
      return { host, holds, said: msg`[file-contents] ${file} on ${host}: ${text}` };
    });

    const result = overHosts(options, seen);
    const isWrong = wanted && result.holds !== true;
    const hint = isWrong ? msg`[saw-expected]  (expected ${matcherToMessage(wanted)})` : '';
    const nowhere = answers.every((answer) => answer === null);
    const absent = nowhere ? `${file} never existed` : undefined;
    const lines = decisiveResults(seen, result.holds).map(({ said }) => said);
    return render({ ...result, absent, saw: concat`${joinTexts(lines, '\n')}${hint}` });
  },
});

/** A long file is shown whole only beside an expected whole text. */
function shownText(
  scan: TextScan,
  content: TraceValue | undefined,
  wanted: Matcher | undefined,
): Text {
  if (scan.lineCount <= MAX_SHOWN_LINES || wanted?.kind === 'text') return textOf(content ?? '');
  const hit = scan.excerpt.trimEnd().split('\n').slice(-MAX_SHOWN_LINES).join('\n');
  return scan.nearest ?? `… ${hit || scan.lastLines}`;
}
