/** Reads the `poll` of a program: the command or URL that tells its state. */

import { msg } from '../../base/errors/message.ts';
import { UNKNOWN_STATE } from '../../plugin/declarations/programs.ts';
import { type ProblemSink, report } from '../../plugin/values/problem.ts';
import type { MapNode, Span } from '../../plugin/values/source.ts';
import { t } from '../../plugin/values/types.ts';
import { createMapType } from './program-types.ts';
import { entryOf, reportNameTaken } from './shape.ts';

export const pollType = createMapType('`poll`', {
  command: t.text({ about: 'a command line that prints the state', optional: true }),
  url: t.text({ about: 'instead of `command`: a URL that returns the state', optional: true }),
  every: t.duration({ about: 'the pause between polls', positive: true, default: '500ms' }),
  timeout: t.duration({ about: 'how long to wait for an answer', positive: true, default: '2s' }),
});

export function checkPoll(program: MapNode, reporter: ProblemSink): void {
  const poll = entryOf(program, 'poll');
  if (poll?.value.kind !== 'map') return;
  checkSource(poll.value, poll.keyAt, reporter);
  checkStates(program, poll.keyAt, reporter);
  const exclusive = entryOf(program, 'exclusive');
  if (!exclusive) return;
  const hint = msg`[poll-too-late] a new leader can act before the next poll, so \`exclusive\` needs states from output lines`;
  report(reporter, 'language/both', { keys: '`poll` and `exclusive`' }, exclusive.keyAt, hint);
}

function checkSource(poll: MapNode, at: Span, reporter: ProblemSink): void {
  const [command, url] = [entryOf(poll, 'command'), entryOf(poll, 'url')];
  if (command && url) {
    report(reporter, 'language/both', { keys: '`command` and `url`' }, url.keyAt);
  } else if (!command && !url) {
    report(reporter, 'language/needs', { key: 'poll', other: '`command` or `url`' }, at);
  } else if (url?.value.kind === 'scalar' && !/^https?:\/\//.test(url.value.text)) {
    const wanted = msg`[http-url] a URL that begins with \`http://\` or \`https://\``;
    const facts = { what: '`url`', wanted, got: `\`${url.value.text}\`` };
    report(reporter, 'language/wrong-shape', facts, url.value.at);
  }
}

function checkStates(program: MapNode, at: Span, reporter: ProblemSink): void {
  const states = entryOf(program, 'states')?.value;
  if (states?.kind !== 'map' || states.entries.length === 0)
    return report(reporter, 'language/needs', { key: 'poll', other: '`states`' }, at);
  const reserved = entryOf(states, UNKNOWN_STATE);
  if (!reserved) return;
  const owner = msg`[state-of-failed-poll] the state after a failed poll`;
  reportNameTaken(reporter, UNKNOWN_STATE, owner, reserved.keyAt);
}
