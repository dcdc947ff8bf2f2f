/** Formats the shell's messages: role states, causal chains, help, errors and the end of a run. */

import {
  concat,
  joinTexts,
  mapText,
  messageAt,
  msg,
  type Text,
  term,
} from '../../../core/base/errors/message.ts';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type {
  HostState,
  InteractiveEvent,
  StepError,
} from '../../../core/runner/modes/interactive-client.ts';
import { formatCauses } from '../../../report/failure/causes.ts';
import { type Style, styled } from '../../../report/text/style.ts';
import { displayWidth, padEnd } from '../../../report/text/width.ts';
import { formatRecentCalls } from './colon-calls.ts';
import { type ColonContext, isAvailable } from './colon-command.ts';
import { COLON_COMMANDS } from './colon-commands.ts';
import type { InputError } from './plain-step.ts';

export function formatRunEvent(
  event: Exclude<InteractiveEvent, { kind: 'output' }>,
  style: Style,
): Text[] {
  switch (event.kind) {
    case 'begins': {
      const { name, note } = event.step;
      const heading = name === undefined ? [] : ['', style.bold(name)];
      return note === undefined ? heading : [...heading, style.dim(note)];
    }
    case 'done':
      return event.exit === undefined || event.exit === 0
        ? []
        : [styled(style.dim, msg`[exit] exit ${event.exit}`)];
    case 'failed':
      return formatStepFailure(event, style);
    case 'seen':
    case 'goal':
    case 'tasks':
      return [];
    case 'roles':
      return formatRoles(event.hosts, style);
    case 'calls':
      return formatRecentCalls(event, style);
    case 'why':
    case 'trace':
      if (event.links.length === 0)
        return [styled(style.dim, msg`[nothing-happened] nothing has happened there`)];
      return formatCauses(event.links, event.kind === 'why' ? 'chain' : 'side by side', style);
  }
}

export function formatStepFailure(failure: StepError, style: Style): Text[] {
  const indent = (text: string) => text.replaceAll('\n', `\n${' '.repeat(12)}`);
  const row = (label: Text, text: Text | undefined) =>
    text === undefined ? [] : [concat`  ${label}${mapText(text, indent)}`];
  return [
    styled(style.red, messageAt(failure, 'message')),
    ...row(msg`[shell-expected] expected  `, messageAt(failure, 'expected')),
    ...row(msg`[seen] seen      `, messageAt(failure, 'actual')),
  ];
}

function formatRoles(hosts: readonly HostState[], style: Style): Text[] {
  const width = Math.max(...hosts.map(({ host }) => displayWidth(host)));
  return hosts.map(({ host, powered, roles }) => {
    const name = style.bold(padEnd(host, width));
    if (!powered) return concat`${name}  ${styled(style.yellow, msg`[host-off] no power`)}`;
    if (roles.length === 0)
      return concat`${name}  ${styled(style.dim, msg`[no-daemon-runs] no daemon runs`)}`;

    const parts = roles.map(({ role, pid, state, paused }) => {
      const status = paused ? styled(style.yellow, term('paused')) : state && term(state);
      const words = [role, status, styled(style.dim, msg`[pid] pid ${pid}`)];
      return joinTexts(compact(words), ' ');
    });
    return concat`${name}  ${joinTexts(parts, '   ')}`;
  });
}

export function formatHelp(
  context: Pick<ColonContext, 'inFile' | 'hasMembers'>,
  style: Style,
  without: readonly string[] = [],
): Text[] {
  const commands = COLON_COMMANDS.filter(
    (command) => isAvailable(command, context) && !without.includes(command.name),
  );
  const width = Math.max(...commands.map(({ usage }) => usage.length));
  return [
    msg`[commands-run-host] Commands run on the host of the prompt. Lines that start with a colon control the simulation:`,
    ...commands.map(
      ({ usage, about }) => concat`  ${padEnd(usage, width)}  ${styled(style.dim, about)}`,
    ),
  ];
}

export function formatInputError(error: InputError | QuorateError, style: Style): Text[] {
  const errors = error instanceof QuorateError ? [error] : error.problems;
  return errors.flatMap((problem) => {
    const hint = messageAt(problem, 'hint');
    const message = styled(style.red, messageAt(problem, 'message'));
    return hint === undefined ? [message] : [message, concat`  ${hint}`];
  });
}
