/** Chooses the shell commands with which users can save the pages that an import could not read itself. */

import { compact, unique } from '../../../core/base/util/lists.ts';
import type {
  DaemonAddress,
  DaemonReport,
  NoAnswer,
} from '../../../core/plugin/declarations/published.ts';
import { formatAddress } from './address.ts';
import type { AskedQuestion, Survey } from './crawl.ts';
import { isDown } from './failures.ts';
import { reportOf } from './found-daemons.ts';
import { saveCommand } from './saved.ts';
import { WEB_QUESTIONS } from './web-daemon.ts';

/** Returns the commands for the daemons at these URLs. */
export function saveCommandsForUrls(survey: Survey, urls: readonly string[]): string[] {
  return commandsFor(
    relevantQuestions(survey).filter(({ address }) => urls.includes(formatAddress(address))),
  );
}

/** Returns the commands for the whole cluster, or none unless saved pages would fill a gap. */
export function saveCommandsForGaps(survey: Survey): string[] {
  const { daemons, givenAnswers } = survey;
  const asked = relevantQuestions(survey);
  const answers = [...asked, ...givenAnswers, ...compact(daemons.map(({ answer }) => answer))];
  const isAnyRead = daemons.some(reportOf);
  if (isAnyRead && !answers.some(wouldSavingHelp)) return [];

  const isSourceSavedPages = asked.some(({ failure }) => failure === 'not-saved');
  return commandsFor(isSourceSavedPages ? asked.filter(({ failure }) => failure) : asked);
}

/** Saving does not help if the daemon is down or lacks the page. */
function wouldSavingHelp(answer: Partial<NoAnswer> | DaemonReport): boolean {
  if (!('failure' in answer) || !answer.failure) return false;
  return !isDown(answer) && answer.failure !== 'missing' && answer.failure !== 'forbidden';
}

/** Leaves out the paths that were tried in vain. A redirect is no failure if its daemon was read without that page. */
function relevantQuestions({ asked, daemons, given }: Survey): AskedQuestion[] {
  const readUrls = daemons.filter(reportOf).map(({ address }) => formatAddress(address!));

  return asked
    .filter(({ address }) => !isAtWrongPath(address, given))
    .map((question) => {
      const isHarmless =
        question.failure === 'redirect' && readUrls.includes(formatAddress(question.address));
      return isHarmless ? { ...question, failure: undefined } : question;
    });
}

function isAtWrongPath(address: DaemonAddress, given: readonly DaemonAddress[]): boolean {
  const atSamePort = given.filter(
    ({ host, port }) => host === address.host && port === address.port,
  );
  return atSamePort.length > 0 && !atSamePort.map(formatAddress).includes(formatAddress(address));
}

function commandsFor(asked: readonly AskedQuestion[]): string[] {
  const commands: string[] = [];
  for (const { address, question, failure } of asked) {
    if (failure === 'forbidden') continue;

    // If a web daemon fails to answer the first question, it is never asked the others.
    const pages = question === WEB_QUESTIONS[0] ? WEB_QUESTIONS : [question];
    for (const page of pages) commands.push(saveCommand(address, page));
  }

  return unique(commands);
}
