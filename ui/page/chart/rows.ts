/**
 * The rows of a chart from top to bottom: the outages of the clients, and then the hosts by site and rack, each with
 * its name and faults and its roles. Hosts that are alike share the rows of the first, until the user opens them.
 */

import type { Band, HostChart, OutageBar, RunChart } from '../../../core/result/chart.ts';
import type { RackGroup } from '../../../report/chart/host-groups.ts';

export interface Row {
  /** A unique key that stays the same when rows are added. */
  readonly name: string;
  readonly host: HostChart;
  /** Undefined in the header row of a host. */
  readonly band: Band | undefined;
  /** Set in the row of a workload, whose band has no spans. */
  readonly outage?: OutageBar;
  /** Set in rows that stand for several hosts. `host` is the first of them. */
  readonly fold?: Fold;
  /** The heading above this row. */
  readonly heading?: 'clients' | RackGroup<HostChart>;
  readonly y: number;
  readonly height: number;
}

interface Fold {
  readonly hosts: readonly string[];
  /** Only the header row is left, and each host follows with its own rows. */
  readonly isOpen: boolean;
}

type UnplacedRow = Omit<Row, 'y' | 'height'>;

export const ROW_HEIGHT = 17;
export const HEADING_HEIGHT = 18;
const HOST_HEIGHT = 20;

/** `opened` has the first host of each fold that is open. */
export function layOutRows(
  chart: RunChart,
  groups: readonly RackGroup<HostChart>[],
  opened: readonly string[] = [],
): Row[] {
  const clients = withHeading('clients', outageRows(chart));
  const needsHeadings = groups.length > 1 || clients.length > 0;
  const hosts = groups.flatMap((group) => {
    const rows = group.folds.flatMap((fold) => foldRows(fold, opened.includes(fold[0]!.name)));
    return needsHeadings ? withHeading(group, rows) : rows;
  });

  let end = 0;
  return [...clients, ...hosts].map((row) => {
    const y = end + (row.heading ? HEADING_HEIGHT : 0);
    const height = row.band ? ROW_HEIGHT : HOST_HEIGHT;
    end = y + height + conditionsHeight(row);
    return { ...row, y, height };
  });
}

function withHeading(heading: NonNullable<Row['heading']>, rows: readonly UnplacedRow[]) {
  return rows.map((row, at) => (at === 0 ? { ...row, heading } : row));
}

function outageRows({ hosts, outages = [] }: RunChart): UnplacedRow[] {
  return outages.map((outage) => ({
    name: `outage ${outage.workload}`,
    host: hosts.find(({ name }) => name === outage.host)!,
    band: { role: outage.workload, spans: [] },
    outage,
  }));
}

function foldRows(hosts: readonly HostChart[], isOpen: boolean): UnplacedRow[] {
  const rows = hostRows(hosts[0]!);
  if (hosts.length === 1) return rows;
  const fold = { hosts: hosts.map(({ name }) => name), isOpen };
  const shared = rows.map((row) => ({ ...row, name: `fold ${row.name}`, fold }));
  return isOpen ? [shared[0]!, ...hosts.flatMap(hostRows)] : shared;
}

function hostRows(host: HostChart): UnplacedRow[] {
  return [undefined, ...host.bands].map((band) => {
    // A host can have several bands of one role. Their index among those keeps the row names unique.
    const indexInRole = host.bands.filter(({ role }) => role === band?.role).indexOf(band!);
    return { name: `${host.name} ${band?.role} ${indexInRole}`, host, band };
  });
}

/** Each condition takes a line below its role. */
function conditionsHeight({ band }: UnplacedRow): number {
  return (band?.atFailure?.conditions.length ?? 0) * ROW_HEIGHT;
}

/** Where a row ends, including the lines below it. */
export function bottomOf(row: Row): number {
  return row.y + row.height + conditionsHeight(row);
}

export function totalRowHeight(rows: readonly Row[]): number {
  const last = rows.at(-1);
  return last ? bottomOf(last) : 0;
}

export function rowAt(rows: readonly Row[], y: number): Row | undefined {
  return rows.find((row) => y >= row.y && y < bottomOf(row));
}

/** The row of a process, or else the header row of its host. */
export function findProcessRow(
  rows: readonly Row[],
  host: string,
  process: string,
): Row | undefined {
  const candidates = rows.filter(({ fold, host: { name } }) =>
    fold ? !fold.isOpen && fold.hosts.includes(host) : name === host,
  );
  return (
    candidates.find(({ band }) => band?.role === process) ?? candidates.find(({ band }) => !band)
  );
}
