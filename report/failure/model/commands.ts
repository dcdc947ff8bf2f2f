/** Builds the section of a failure report that lists the user's own failed commands. */

import { concat, msg } from '../../../core/base/errors/message.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { UnexpectedFailure } from '../../../core/result/failure-facts.ts';
import { isOfSilentPeer } from '../../diagnosis/errors/error-text.ts';
import { brokenDaemons } from '../../diagnosis/failure-queries.ts';
import { truncate } from '../../text/width.ts';
import { mayHaveSilenced } from './errors.ts';
import type { ReportFact } from './fact.ts';
import { joinNotes, quotes, roleOn } from './wording.ts';

/** The timeline has the whole command, and here the error must stay in sight. */
const MAX_COMMAND_LENGTH = 60;
/** An error is stored without the packages of its exceptions, so only its end is as it was printed. */
const ERROR_END_LENGTH = 30;

export function commandFacts(failure: Failure): ReportFact[] {
  const { failedCommands = [] } = failure;
  // The screen has only the last error of the failed step's output.
  const last = failedCommands.findLast(({ step }) => step === failure.step);

  return failedCommands
    .filter((command) => command !== last || !isShownElsewhere(command, failure))
    .map((command) => ({ ...commandFact(command), isDetail: isConsequence(command, failure) }));
}

/** An error about an unresponsive peer adds nothing to a daemon's own account of what a fault has done. */
function isConsequence(
  { error = '', timeMs }: UnexpectedFailure,
  { conditions = [], timeline = [] }: Failure,
): boolean {
  const followsFault = timeline.some((step) => step.timeMs < timeMs && mayHaveSilenced(step));
  return followsFault && isOfSilentPeer(error) && conditions.length > 0;
}

/** Whether the check's output has the error, or a daemon that the command tried to start has a better one. */
function isShownElsewhere({ error, hosts }: UnexpectedFailure, failure: Failure): boolean {
  const { actual = '' } = failure;
  if (
    error === undefined ||
    quotes(actual, error) ||
    actual.includes(error.slice(-ERROR_END_LENGTH))
  )
    return true;
  return brokenDaemons(failure).some(
    (daemon) => daemon.error && daemon.ending && hosts.includes(daemon.host),
  );
}

function commandFact(failure: UnexpectedFailure): ReportFact {
  const { hosts, command, exitCode, error, isInBackground, count, timeMs, place } = failure;
  const shown = truncate(command.replace(/\s+/g, ' '), MAX_COMMAND_LENGTH);
  const ending =
    exitCode === undefined
      ? msg`[report-command-failed] \`${shown}\` failed`
      : msg`[tolerated-exit] \`${shown}\` exited with status ${exitCode}`;

  return {
    kind: 'error',
    text: concat`${roleOn('', hosts)}: ${ending}${error === undefined ? '' : `\n${error}`}`,
    note: joinNotes(
      isInBackground && msg`[report-in-background] (in the background)`,
      count > hosts.length && msg`[report-command-times] (${count} times)`,
    ),
    atMs: timeMs,
    place,
    isWhole: true,
  };
}
