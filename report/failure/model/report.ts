/** Words a failure, section by section. It is pure, so the stored failures of earlier releases get one too. */

import { english, mapText, msg, type Text } from '../../../core/base/errors/message.ts';
import { ADDRESS_IN_TEXT } from '../../../core/base/util/host-names.ts';
import { hasToken } from '../../../core/base/util/tokens.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { readNotes } from '../../../core/result/stored-notes.ts';
import { adviceFacts } from './advice.ts';
import { checkFacts } from './check.ts';
import { commandFacts } from './commands.ts';
import { errorFacts } from './errors.ts';
import {
  type FactKind,
  type FailureReport,
  mapFacts,
  type ReportFact,
  type ReportForm,
} from './fact.ts';
import { nowFacts } from './now.ts';
import { powerCutFacts } from './power-cuts.ts';
import { timelineFacts } from './timeline.ts';
import { waitFacts } from './waits.ts';
import { joinNotes } from './wording.ts';

export type FailedRun = Pick<ScenarioResult, 'steps' | 'realProcesses' | 'real'> &
  Partial<Pick<ScenarioResult, 'vacuous'>>;

/** Java prints an address as `m1/192.168.0.2`, or as `/192.168.0.2`. */
const JAVA_ADDRESS = new RegExp(`(?:[\\w.-]*/)?(${ADDRESS_IN_TEXT.source})`, 'g');
/** The kinds of facts that may quote program output, which must not be altered. */
const QUOTING_KINDS: readonly FactKind[] = ['daemon', 'condition', 'call', 'error', 'event'];
const MAX_NAMED_ADDRESSES = 3;

export function failureReport(
  failure: Failure,
  run: FailedRun = { steps: [] },
  form: ReportForm = 'full',
): FailureReport {
  const report: FailureReport = {
    ...checkFacts(failure, run.steps),
    commands: commandFacts(failure),
    waited: waitFacts(failure),
    now: [
      ...nowFacts(failure, run.realProcesses?.members ?? []),
      ...powerCutFacts((run.realProcesses ?? run.real)?.powerCuts ?? []),
    ],
    ...errorFacts(failure),
    ...timelineFacts(failure, run.steps, form),
    next: [...(failure.kind === 'strict' ? [] : possibleCauseFacts(run)), ...adviceFacts(failure)],
  };

  const hosts = new Map(failure.addresses?.map(({ address, host }) => [address, host]));
  const quotesRealError = ({ kind }: ReportFact) => kind === 'error' && run.realProcesses;
  return mapFacts(report, (fact) =>
    withHostNames(quotesRealError(fact) ? { ...fact, isWhole: true } : fact, hosts),
  );
}

/** Says why a failure proves nothing. */
function possibleCauseFacts({ vacuous = [] }: FailedRun): ReportFact[] {
  return readNotes({ vacuous })
    .filter(({ mayCauseFailure }) => mayCauseFailure)
    .map(({ message }) => ({
      kind: 'warning',
      text: msg`[report-possible-cause] this may be the cause: ${message}`,
    }));
}

/**
 * Explains the IP addresses in a fact. In a timeout, host names replace them. Quoted output stays as it is, and gets a
 * note such as `(192.168.0.2 is m1)` unless it already names the host.
 */
function withHostNames(fact: ReportFact, hosts: ReadonlyMap<string, string>): ReportFact {
  const { kind, text, gist, note, effects } = fact;
  if (effects) return { ...fact, effects: effects.map((effect) => withHostNames(effect, hosts)) };
  if (kind === 'timeout') {
    const name = (whole: string, address: string) => hosts.get(address) ?? whole;
    return { ...fact, text: mapText(text, (part) => part.replace(JAVA_ADDRESS, name)) };
  }
  if (kind === 'actual' && gist)
    return { ...fact, gist: [gist, ...namesOf(gist, hosts).map(english)].join(' ') };
  if (!QUOTING_KINDS.includes(kind)) return fact;

  const names = namesOf((kind === 'daemon' && gist) || english(text), hosts);
  return names.length > 0 ? { ...fact, note: joinNotes(note, ...names) } : fact;
}

function namesOf(quote: string, hosts: ReadonlyMap<string, string>): Text[] {
  const words = quote.replaceAll('/', ' ');
  return [...hosts]
    .filter(([address, host]) => hasToken(words, address) && !hasToken(words, host))
    .slice(0, MAX_NAMED_ADDRESSES)
    .map(([address, host]) => msg`[report-address] (${address} is ${host})`);
}
