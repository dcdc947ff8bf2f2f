/** The output of `quorate serve`: client addresses, each step as it ends, and the result. */

import { compact, groupBy } from '../../../core/base/util/lists.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { StepResult } from '../../../core/result/step.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import {
  addressesByHost,
  connectString,
  connectStringsByHost,
  type Endpoints,
  urlsByDaemon,
  type WebEndpoint,
} from '../../../features/live/gateway/endpoints.ts';
import { addressesByHostPort } from '../../../features/serve/forwarding.ts';
import type { DisabledInvariant } from '../../../features/serve/neighbour-invariants.ts';
import type { ServedTls } from '../../../features/serve/tls/served-tls.ts';
import { drawFailure, prepareReportWidths } from '../../../report/failure/failure.ts';
import {
  formatLeniency,
  formatNoteLine,
  formatRunFacts,
  shownNotes,
  toNoteLine,
} from '../../../report/outcome.ts';
import type { ScenarioReport } from '../../../report/reporter.ts';
import { sanitizeLine } from '../../../report/text/clean.ts';
import { fitLines } from '../../../report/text/fit.ts';
import { formatNote, type Style } from '../../../report/text/style.ts';
import { pluralize } from '../../../report/text/units.ts';
import { formatTable, prepareWidths } from '../../../report/text/width.ts';
import { transcript } from '../../../report/transcript.ts';

const MAX_SENT_FAILURES = 5;

export interface ServeInfo {
  readonly scenario: ScenarioModel;
  readonly seed: number;
  readonly endpoints: Endpoints;
  readonly web: readonly WebEndpoint[];
  /** The certificate files that TLS clients need. */
  readonly certificates: ServedTls['files'] | undefined;
  /** The URL of the control endpoint; undefined if it is disabled. */
  readonly control: string | undefined;
  readonly token: string | undefined;
  readonly recording: string | undefined;
  readonly disabledInvariants: readonly DisabledInvariant[];
}

export function formatReadyJson(info: ServeInfo): string {
  const { endpoints, web, control, certificates, disabledInvariants } = info;
  const { clients, forwards, secure, ofHosts } = endpoints;
  const line = {
    ready: true,
    connect: connectString(clients),
    hosts: addressesByHost(clients),
    ...(secure.length > 0 && { secure: connectString(secure) }),
    ...(ofHosts.length > 0 && { clients: connectStringsByHost(endpoints, 'clients') }),
    ...(ofHosts.some((hostEndpoints) => hostEndpoints.secure.length > 0) && {
      secureClients: connectStringsByHost(endpoints, 'secure'),
    }),
    ...(certificates && { certificates }),
    ...(forwards.length > 0 && {
      forwarded: addressesByHostPort(forwards),
    }),
    ...(web.length > 0 && { web: urlsByDaemon(web) }),
    ...(control && { control }),
    ...(disabledInvariants.length > 0 && { disabledInvariants }),
  };
  return `${JSON.stringify(line)}\n`;
}

type TimelineVerdict = Pick<ScenarioReport, 'passed' | 'vacuous' | 'waived' | 'isStrict'> &
  Partial<Pick<ScenarioReport, 'failure' | 'realProcesses'>>;

export function formatVerdictJson({ passed, failure, waived, isStrict }: TimelineVerdict): string {
  const line = {
    ended: true,
    passed,
    failure: failure?.message,
    ...(failure?.isUnknown && { isUnknown: true, hint: failure.hint }),
    waived,
    ...(isStrict === false && { isStrict }),
  };
  return `${JSON.stringify(line)}\n`;
}

export function formatStoppedTimelinePassed(verdict: TimelineVerdict): string {
  const passed = ['passed', ...formatLeniency([verdict])].join(', ');
  if (verdict.realProcesses) return `The timeline has ${passed}.`;
  return `The timeline was stopped with only waiting left, and has ${passed}.`;
}

export function formatTimelinePassed(verdict: TimelineVerdict): string {
  const passed = ['passed', ...formatLeniency([verdict])].join(', ');
  return `The timeline has ended and ${passed}; the cluster keeps running.`;
}

export function formatServeInfo(info: ServeInfo, style: Style): string[] {
  const { scenario, seed, control, token, recording } = info;
  const timeline = scenario.timeline.length > 0 ? [`timeline ${scenario.file}`] : [];
  const facts = [scenario.start, ...timeline, `seed ${seed}`].join('   ');

  const tokenNote = token === undefined ? '' : style.dim('   with the token');
  const noRecording = style.dim('none; --record <file> keeps what clients send');
  const rows = [
    ...connectionRows(info),
    ['control', control === undefined ? style.dim('none') : control + tokenNote],
    ...(commandPrograms(scenario.cluster).length > 0
      ? []
      : [['recording', recording ?? noRecording]]),
  ];

  return [
    `${style.bold(scenario.cluster.name)}   ${style.dim(facts)}`,
    ...formatTable(rows).map((row) => `  ${row}`),
    ...groupBy(info.disabledInvariants, ({ because }) => because).map(describeDisabled),
    style.dim('Ctrl-C ends it.'),
  ];
}

/** What clients need to connect: addresses and certificates. */
function connectionRows({ endpoints, certificates, web }: ServeInfo): (readonly string[])[] {
  const { clients, secure, forwards } = endpoints;
  const rows: string[][] = [];

  if (clients.length > 0) rows.push(['connect', connectString(clients)]);
  for (const { host, address } of clients) rows.push([host, address]);
  if (secure.length > 0) rows.push(['with TLS', connectString(secure)]);
  rows.push(...hostRows(endpoints, 'clients', (host) => `client on ${host}`));
  rows.push(...hostRows(endpoints, 'secure', (host) => `client on ${host}, with TLS`));

  if (certificates?.ca) rows.push(['trust', certificates.ca]);
  if (certificates?.client) rows.push(['key and certificate', certificates.client]);

  return [...rows, ...Object.entries(addressesByHostPort(forwards)), ...web.map(formatWebRow)];
}

function hostRows(
  endpoints: Endpoints,
  kind: 'clients' | 'secure',
  labelOf: (host: string) => string,
): string[][] {
  const strings = Object.entries(connectStringsByHost(endpoints, kind));
  return strings.map(([host, connect]) => [labelOf(host), connect]);
}

function describeDisabled(withSameReason: readonly DisabledInvariant[]): string {
  const names = withSameReason.map(({ invariant }) => invariant).join(', ');
  return `These invariants are off, because ${withSameReason[0]!.because}: ${names}`;
}

/** Formats a row such as `NameNode m1   http://127.0.0.1:40123`. */
export function formatWebRow({ daemon, host, address }: WebEndpoint): readonly [string, string] {
  return [`${daemon} ${host}`, `http://${address}`];
}

export interface TextFormat {
  readonly style: Style;
  readonly columns: number | undefined;
}

export async function formatServedStep(step: StepResult, format: TextFormat): Promise<string[]> {
  await prepareWidths(JSON.stringify(step));
  return fitLines(transcript({ start: '', steps: [step] }, format), format.columns);
}

/** An HTTP client often shows only the status of a step that has not passed. */
export function formatSentFailures(failures: readonly [string, number][], style: Style): string[] {
  const lines = failures
    .slice(0, MAX_SENT_FAILURES)
    .map(([why, count]) => `${pluralize(count, 'step')} of the command did not pass: ${why}`);
  const more = failures.length - lines.length;
  return compact([...lines, more > 0 && `and ${pluralize(more, 'other')}`]).map((line) =>
    formatNote(sanitizeLine(line), style),
  );
}

/** @param isBrief leaves out the facts of a run without a failure */
export async function formatServeResult(
  result: ScenarioResult,
  format: TextFormat & { readonly readFile: (file: string) => string | undefined },
  { isBrief = false } = {},
): Promise<string[]> {
  const { style, readFile, columns } = format;
  const { realProcesses, failure } = result;
  await prepareReportWidths(result, readFile);

  const notes = realProcesses ? shownNotes(result).map(toNoteLine) : [];
  const lines = [
    ...notes.map((note) => formatNoteLine(note, style)),
    ...(failure ? ['', ...drawFailure(result, format), ''] : []),
    ...(realProcesses?.logs ? [style.dim(`The logs are in ${realProcesses.logs}.`)] : []),
    ...(isBrief && !failure ? [] : [style.dim(formatRunFacts(result).join('   '))]),
  ];
  return fitLines(lines, columns);
}
