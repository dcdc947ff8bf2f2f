/** `{ file: /etc/hosts, host: m1, contains: … }`: checks a file on a host. */

import { defineExpectation, type TraceValue, t, textOf } from '../../../core/plugin/index.ts';
import { concat, joinTexts, matcherToMessage, msg, render } from '../../../core/plugin/internal.ts';

export const file = defineExpectation({
  summary: 'Checks a file on the disk of a host: whether it exists, its text, and what is synced',
  options: {
    file: t.path({ about: 'its absolute path' }),
    host: t.selector({ about: 'the hosts to check' }),
    exists: t.bool({ about: 'whether it exists', optional: true }),
    is: t.matcher(undefined, { about: 'its whole text', optional: true }),
    contains: t.text({ about: 'a text that it contains', optional: true }),
    synced: t.bool({ about: 'check only the part that survives a power loss', default: 'false' }),
  },
  example: { file: '/root/zookeeper-3.8.4/data/myid', host: 'm1', is: '1' },
  kinds: () => [],
  probes({ file, host }, world) {
    return world.hosts(host).map((name) => ({ kind: 'file', host: name, path: file }));
  },
  check({ file, host, exists, is, contains, synced }, world, answers) {
    const hosts = world.hosts(host);
    const seen = answers.map((answer, at) => ({ host: hosts[at]!, text: textIn(answer, synced) }));
    const wanted = contains === undefined ? is : ({ kind: 'contains', parts: [contains] } as const);
    const holds = seen.every(({ text }) => {
      if (exists === false) return text === undefined;
      return text !== undefined && (wanted === undefined || world.test(wanted, text));
    });
    const said = seen.map(({ host, text }) =>
      text === undefined
        ? msg`[saw-no-file] no ${file} on ${host}`
        : msg`[file-contents] ${file} on ${host}: ${text}`,
    );
    const hint = wanted ? msg`[saw-expected]  (expected ${matcherToMessage(wanted)})` : '';
    const nowhere = exists !== false && seen.every(({ text }) => text === undefined);
    const absent = nowhere ? `${file} never was there` : undefined;
    return render({ holds, absent, saw: concat`${joinTexts(said, '\n')}${holds ? '' : hint}` });
  },
});

function textIn(answer: TraceValue, synced: boolean): string | undefined {
  if (answer === null || typeof answer !== 'object') return undefined;
  const { content, synced: durable } = answer as { content?: TraceValue; synced?: TraceValue };
  const bytes = synced ? durable : content;
  return bytes === undefined ? '' : textOf(bytes);
}
