/** Explains failing rows: the breakdown of each outage, and other problems of their runs. */

import { compact, groupBy } from '../../../core/base/util/lists.ts';
import type { OutageResult } from '../../../core/result/outage.ts';
import type { LoadedCluster } from '../../../core/scenario/cluster-loader.ts';
import { shortenMessage } from '../../../core/timeline/workloads/error-messages.ts';
import {
  type Block,
  list,
  type Panel,
  pairsBlock,
  type TimeBreakdown,
} from '../../../report/document/document.ts';
import {
  capitalized,
  joinNames,
  roundDuration,
  singleLineValue,
} from '../../../report/document/wording.ts';
import { outageRemainder } from '../../../report/failure/outage.ts';
import { configuredValue } from '../../trials/user-keys.ts';
import type { Cell, Row } from '../assessment.ts';
import {
  cellField,
  formatCellOutage,
  formatWholeDuration,
  isLowerBound,
  outageDuration,
  rowTitle,
} from './grid.ts';

/** A brief explanation omits phases that account for less than this fraction of the outage. */
const MIN_BRIEF_SHARE = 0.15;
/** If all clients waited for this fraction of the outage, a second figure says nothing new. */
const MAX_GAP_SHARE = 0.5;
const MAX_NAMED_ROWS = 4;
const ADDRESS = /\b\d+(?:\.\d+){3}\b/g;

export interface FailedCell {
  readonly row: Row;
  readonly cell: Cell;
}

export interface ExplainOptions {
  readonly cluster: LoadedCluster;
  readonly limitMs: number;
  readonly isBrief?: boolean;
}

/** The failing cells, grouped by cause. Each group has its longest outage first. */
export function groupByCause(rows: readonly Row[]): FailedCell[][] {
  const failed = rows.flatMap((row) =>
    row.cells.flatMap((cell) => (cell.holds ? [] : { row, cell })),
  );
  return groupBy(failed, ({ cell }) => causeGroupingKey(cell)).map((group) =>
    group.toSorted((a, b) => (b.cell.outageMs ?? 0) - (a.cell.outageMs ?? 0)),
  );
}

/** Returns a grouping key that is equal for cells with the same service and the same dominant cause. */
export function causeGroupingKey(cell: Cell): string {
  const { service, outage, lost = {}, unknown } = cell;
  const causes = [...(cell.singlePoints ?? []), ...(cell.stoppedBy ?? [])];
  const [longest] = (outage?.spent ?? []).toSorted((a, b) => b.ms - a.ms);
  const wait = causes.length > 0 ? causes : (longest?.key ?? longest?.what ?? outage?.said);
  return JSON.stringify([service, unknown ?? [wait, Object.keys(lost)]]);
}

export function explainRows(rows: readonly Row[], options: ExplainOptions): Panel[] {
  const certainGroups = groupByCause(rows).filter(([first]) => !first!.cell.unknown);
  return certainGroups.map((group) => explainCells(group, options));
}

/** Explains the first cell of a group in detail, and lists the rest by name. */
export function explainCells(group: readonly FailedCell[], options: ExplainOptions): Panel {
  const [{ row, cell }, ...others] = group as [FailedCell, ...FailedCell[]];
  const { service, fault, unknown, stoppedBy = [] } = cell;
  const reasons = (cell.modes ?? [])
    .map(({ why, fix }) => `${why} ${fix}`)
    .filter((text) => !stoppedBy.some((cause) => cause.endsWith(text)));
  const similar = others.map((other) => `${other.row.name} (${formatCellOutage(other.cell)})`);

  return {
    // Prefer the cell's fault, since the worst run may have hit a different host than the row's name says.
    heading: `${service}, when ${fault ?? rowTitle(row)}`,
    figure: cellField(cell, options.limitMs),
    blocks: [
      ...(unknown ? [{ text: capitalized(unknown) }] : measurementBlocks({ row, cell }, options)),
      ...pairsBlock([
        ...(options.isBrief ? [] : reasons).map((text) => ['Why', text] as const),
        ['Same cause', joinNames(similar, options.isBrief ? MAX_NAMED_ROWS : Infinity)],
      ]),
    ],
  };
}

/** Describes each loss in words. Falls back to the measure's name, since a stored report may lack the description. */
export function describeLosses({ lost = {} }: Cell, { harms = [] }: Row): string[] {
  return Object.entries(lost).map(([measure, amount]) => {
    const counts = harms.find(({ of }) => of.endsWith(`.${measure}`))?.counts;
    return `${counts ?? measure}: ${amount}`;
  });
}

/** Says when the service was back, which can be long before its slowest client noticed. */
export function describeServiceReturn(cell: Cell): string | undefined {
  const { takeover, gapMs, outageMs = 0 } = cell;
  if (takeover)
    return `another ${takeover.role} took over after ${formatWholeDuration(takeover.afterMs)}`;
  // While a client still waits, a few answers to others do not show that the service is back.
  if (isLowerBound(cell) || gapMs === undefined || gapMs >= MAX_GAP_SHARE * outageMs)
    return undefined;
  return `the service as a whole recovered within ${formatWholeDuration(Math.max(gapMs, 1_000))}`;
}

function measurementBlocks({ row, cell }: FailedCell, options: ExplainOptions): Block[] {
  const facts = compact([
    describeWait(cell),
    describeServiceReturn(cell),
    ...describeLosses(cell, row),
  ]);
  const summary = facts.join('; ') || 'nothing was measured';

  // Omit the breakdown if the servers cannot recover, where it would only show the clients' retries.
  const causes = [...(cell.singlePoints ?? []), ...(cell.stoppedBy ?? [])];
  const breakdown = causes.length === 0 ? breakdownBlocks(cell, options) : [];

  return [
    { text: `${capitalized(summary)}.` },
    ...breakdown,
    ...quoteBlocks(cell, options),
    ...list(causes),
  ];
}

function describeWait(cell: Cell): string | undefined {
  const { outage, outageMs, range } = cell;
  if (outageMs === undefined) return undefined;

  const subject = outage?.subject ?? 'a client';
  // Show no range if the worst run never recovered, since the best run may not have recovered either.
  if (isLowerBound(cell)) return `${subject} was still waiting after ${outageDuration(cell)}`;

  const waited = `${subject} waited ${outageDuration(cell)}`;
  if (!range || range.runs <= 1) return waited;
  return `${waited} in the worst of ${range.runs} runs (best: ${formatWholeDuration(range.minMs)})`;
}

function breakdownBlocks(
  { outage, outageMs = 0 }: Cell,
  { cluster, isBrief }: ExplainOptions,
): Block[] {
  if (!outage) return [];

  const parts = timeParts(outage, cluster).filter(
    ({ ms }) => !isBrief || ms >= MIN_BRIEF_SHARE * outageMs,
  );
  return parts.length > 0 ? [{ parts }] : [];
}

function quoteBlocks({ outage }: Cell, { cluster, isBrief }: ExplainOptions): Block[] {
  if (!outage?.said) return [];

  const message = isBrief ? shortenMessage(outage.said) : outage.said;
  return message ? [quoteWithHostNames(message, cluster)] : [];
}

function timeParts(outage: OutageResult, cluster: LoadedCluster): TimeBreakdown['parts'] {
  const parts = outage.spent.map(({ ms, what, program = '', awaited, key, limitMs }) => {
    const isClient = cluster.registry.workloads.has(program);
    const text = withHostNames(isClient ? `the client: ${awaited}` : what, cluster);
    if (key === undefined) return { ms, key, text };
    // Prefer the key's configured value, which may differ from the effective timeout.
    const value = configuredValue(key, cluster);
    const setting = value ? `= ${singleLineValue(value)}` : `is ${roundDuration(limitMs)}`;
    return { ms, key, text: `${text}; \`${key}\` ${limitMs === 0 ? 'sets no limit' : setting}` };
  });
  const remainder = outageRemainder(outage);
  return remainder ? [...parts, { ms: remainder.ms, text: remainder.what, key: undefined }] : parts;
}

function withHostNames(text: string, { model }: LoadedCluster): string {
  const nameOf = (address: string) => model.hosts.find((host) => host.address === address)?.name;
  return text.replace(ADDRESS, (address) => nameOf(address) ?? address);
}

/** Quotes a log line unchanged, and adds a line with the host names of its addresses. */
function quoteWithHostNames(line: string, cluster: LoadedCluster): Block {
  const names = [...new Set(line.match(ADDRESS))].flatMap((address) => {
    const name = withHostNames(address, cluster);
    return line.includes(name) ? [] : `${address} is ${name}`;
  });
  return { quote: names.length > 0 ? [line, `(${names.join(', ')})`] : [line] };
}

/** Returns each distinct text once, prefixed with the names of the rows that it applies to. */
export function prefixTextsWithRowNames(
  rows: readonly Row[],
  textsOf: (row: Row) => readonly string[],
): string[] {
  return textsWithRowNames(rows, textsOf).map(
    ({ text, names }) => `${joinNames(names, MAX_NAMED_ROWS)}: ${text}`,
  );
}

export function textsWithRowNames(
  rows: readonly Row[],
  textsOf: (row: Row) => readonly string[],
): { readonly text: string; readonly names: string[] }[] {
  return [...new Set(rows.flatMap(textsOf))].map((text) => ({
    text,
    names: rows.filter((row) => textsOf(row).includes(text)).map(({ name }) => name),
  }));
}
