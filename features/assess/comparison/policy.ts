/** What the user allows: a limit for each service, and failures whose outages are accepted. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { unique, uniqueBy } from '../../../core/base/util/lists.ts';
import { didYouMean } from '../../../core/plugin/values/names.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import { diagnostic, noteFields, notesOf } from '../../trials/diagnostic.ts';
import type { OutageLimits } from '../../trials/limits.ts';
import type { Acceptance, Cell, Row, StatedLimit } from '../assessment.ts';
import { hasLoss, outageLengthMs } from '../rows/outcome.ts';

export const DEFAULT_OUTAGE_LIMIT_MS = 90_000;
/** How long after the fault an outage may begin, since clients pause between operations. */
export const LATE_OUTAGE_MS = 30_000;

interface Given {
  /** The flag, or the place in the configuration file. */
  readonly from: string;
}

export interface GivenLimit extends StatedLimit, Given {}

export interface AcceptedRisk extends Acceptance, Given {
  /** The name of the row, with any of its hosts. */
  readonly failure: string;
}

export interface ResolvedLimits extends OutageLimits {
  readonly limitReasons: readonly StatedLimit[];
}

/** A later limit replaces an earlier one. @throws QuorateError assess/no-such-service */
export function resolveLimits(
  given: readonly GivenLimit[],
  services: readonly string[],
): ResolvedLimits {
  const resolvedLimits = given.map(({ from, service, ...limit }): StatedLimit => {
    if (service === undefined) return limit;
    return { service: requireName(service, services, from, 'assess/no-such-service'), ...limit };
  });
  const latest = uniqueBy(resolvedLimits.toReversed(), ({ service }) => service ?? '').toReversed();
  const serviceLimits = latest.flatMap(({ service, limitMs }) =>
    service ? [[service, limitMs]] : [],
  );

  return {
    limitMs: latest.find(({ service }) => !service)?.limitMs ?? DEFAULT_OUTAGE_LIMIT_MS,
    ...(serviceLimits.length > 0 && { serviceLimitsMs: Object.fromEntries(serviceLimits) }),
    limitReasons: latest.filter(({ reason }) => reason),
  };
}

/** Extends `waitMs` so that a run can observe an outage over every limit, even one that starts late. */
export function waitBeyond(
  { limitMs, serviceLimitsMs = {} }: OutageLimits,
  waitMs: number,
): number {
  return Math.max(waitMs, LATE_OUTAGE_MS + Math.max(limitMs, ...Object.values(serviceLimitsMs)));
}

/** Extends `waitMs` so that a run can also observe an outage over each accepted risk's limit. */
export function waitBeyondRisks(risks: readonly Acceptance[], waitMs: number): number {
  return Math.max(
    waitMs,
    ...risks.flatMap(({ limitMs }) => (limitMs ? LATE_OUTAGE_MS + limitMs : [])),
  );
}

/**
 * Resolves each risk's failure and service names, ignoring case.
 * @throws QuorateError assess/no-such-risk, assess/no-such-service
 */
export function resolveRisks(
  given: readonly AcceptedRisk[],
  failures: readonly string[],
  services: readonly string[],
): AcceptedRisk[] {
  return given.map(({ failure, service, from, ...rest }) => ({
    ...rest,
    from,
    failure: requireName(failure, failures, from, 'assess/no-such-risk'),
    ...(service && { service: requireName(service, services, from, 'assess/no-such-service') }),
  }));
}

/** Only outages can be accepted. A row that has harm, or whose data was not checked, still fails. */
export function withAcceptance(row: Row, risks: readonly AcceptedRisk[]): Row {
  if (risks.length === 0 || row.holds) return row;

  const acceptances = risks.map(({ failure: _, from: __, ...acceptance }) => acceptance);
  const refused = (variant: string, why: string) => ({
    ...row,
    acceptances,
    ...noteFields([
      ...notesOf(row),
      diagnostic('assess/not-acceptable', { variant }, `This risk cannot be accepted: ${why}.`),
    ]),
  });

  const isIntact = row.cells.every((cell) => cell.lost && !hasLoss(cell));
  if (!isIntact || row.problems.length > 0 || row.harms?.length)
    return refused('harm', 'only an outage can be accepted, and only if the data is intact');
  if (row.cells.some((cell) => cell.unknown && !isUnlimitedFor(cell.service, acceptances)))
    return refused('unknown', 'its outage is unknown, which only `limit: none` covers');
  if (!isCovered(row, acceptances))
    return refused(
      'not-covered',
      'an outage exceeds the accepted limit, or affects a different service',
    );

  return {
    ...row,
    acceptances,
    accepted: unique(acceptances.map(({ reason }) => reason)).join(' '),
  };
}

/** Whether the accepted risks with an explicit `limit` are enough to cover the row. */
export function isWithinStatedLength(row: Row): boolean {
  const acceptancesWithLimit = row.acceptances?.filter(
    ({ limitMs, isUnlimited }) => limitMs || isUnlimited,
  );
  return isCovered(row, acceptancesWithLimit ?? []);
}

export function neverRecovers({ cells, singlePoints }: Row): boolean {
  return singlePoints.length > 0 || cells.some(({ needsOperator }) => needsOperator);
}

function isUnlimitedFor(name: string, acceptances: readonly Acceptance[]): boolean {
  return acceptances.some(({ service = name, isUnlimited }) => service === name && isUnlimited);
}

/**
 * Whether an acceptance covers each failing cell and each single point of failure. An acceptance without `service`
 * applies to all services, and one without `limitMs` to any length. An unknown outage counts as infinite.
 */
function isCovered({ cells, singlePoints }: Row, acceptances: readonly Acceptance[]): boolean {
  const covers = (name: string | undefined, lengthMs: number) =>
    acceptances.some(
      ({ service = name, limitMs = Infinity }) => service === name && lengthMs <= limitMs,
    );
  // A master without a standby has no cell if its service has no clients.
  const isInCells = (point: string) => cells.some((cell) => cell.singlePoints?.includes(point));
  const isPointCovered = (point: string) => isInCells(point) || covers(undefined, Infinity);
  const isCellCovered = (cell: Cell) =>
    cell.holds || covers(cell.service, cell.unknown ? Infinity : outageLengthMs(cell));

  return cells.every(isCellCovered) && singlePoints.every(isPointCovered);
}

function requireName(
  name: string,
  names: readonly string[],
  from: string,
  code: 'assess/no-such-service' | 'assess/no-such-risk',
): string {
  const match = names.find((candidate) => candidate.toLowerCase() === name.trim().toLowerCase());
  if (match !== undefined) return match;
  throw new QuorateError(code, { name, from, names: formatList(names) }, didYouMean(name, names));
}
