/** Draws one row of a sequence diagram: its time, its arrows and its label. */

import type { ComponentChildren } from 'preact';
import { uniqueBy } from '../../../core/base/util/lists.ts';
import { isFailed } from '../../../core/trace/calls/filter.ts';
import { formatTimestamp } from '../../../report/text/units.ts';
import { t } from '../language/language.ts';
import { useHostNames } from '../parts/host-names.ts';
import {
  type CallEntry,
  type DiagramEntry,
  isAnswered,
  lifelinesOf,
  membersOf,
} from './entries.ts';
import { type DiagramGeometry, GUTTER_PX, ROW_PX } from './geometry.ts';
import type { DiagramRow, Fold } from './rows.ts';
import { describeArguments, describeReturned } from './values.ts';
import {
  describeBundle,
  describeNote,
  describeParties,
  describeParty,
  describeRepeats,
  describeResult,
  describeRowInFull,
} from './wording.ts';

interface DiagramLineProps {
  readonly id: string;
  readonly row: DiagramRow;
  readonly index: number;
  readonly count: number;
  readonly geometry: DiagramGeometry;
  readonly isSelected: boolean;
  /** The row is the other half of the selected call. */
  readonly isRelated: boolean;
  /** The row belongs to the selected step. */
  readonly isInStep: boolean;
  onSelect(): void;
  onToggle(fold: Fold): void;
}

/** The space between a lifeline and the label beside it. */
const LABEL_GAP_PX = 9;
const MAX_PATH_LENGTH = 52;
/** The length of the arrow with which a process calls itself. */
const LOOP_PX = 24;
/** A note left of this share of the view is written to the right of its lifeline. */
const RIGHTWARD_SHARE = 0.6;

export function DiagramLine(props: DiagramLineProps) {
  const { id, row, index, count, geometry, isSelected, isRelated, isInStep, onSelect, onToggle } =
    props;
  const { entry } = row;
  const text = describeRowInFull(row, useHostNames());
  const time = formatTimestamp(row.timeMs);
  const toggles = <Toggles row={row} onToggle={onToggle} />;

  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the list has the keys
    // biome-ignore lint/a11y/useFocusableInteractive: the list keeps the focus, and names its active option
    <div
      id={id}
      role="option"
      class={`diagram-row is-${toneOf(entry)} ${isRelated ? 'related' : ''} ${isInStep ? 'in-step' : ''}`}
      style={{ top: `${index * ROW_PX}px` }}
      aria-label={`${time} s, ${text}`}
      aria-selected={isSelected}
      aria-posinset={index + 1}
      aria-setsize={count}
      title={text}
      onClick={onSelect}
    >
      <time>{time}</time>
      {entry.kind === 'call' ? (
        <Call {...{ row, geometry }} call={entry}>
          {toggles}
        </Call>
      ) : (
        <Note {...{ entry, geometry }}>{toggles}</Note>
      )}
    </div>
  );
}

function toneOf(entry: DiagramEntry): string {
  if (entry.kind !== 'call') return entry.kind;
  if (entry.isNotification) return 'notification';
  if (membersOf(entry).some(isFailed)) return 'failed';
  return isAnswered(entry) ? 'answered' : 'pending';
}

interface LabelledProps {
  readonly geometry: DiagramGeometry;
  readonly children: ComponentChildren;
}

interface CallProps {
  readonly row: DiagramRow;
  readonly call: CallEntry;
  readonly geometry: DiagramGeometry;
}

function Call({ row, call, geometry, children }: LabelledProps & CallProps) {
  const names = useHostNames();
  const { xOf } = geometry;
  const arrows = distinctArrows(call, geometry);
  const { caller, callee } = arrows[0]!;
  const isEnd = row.part === 'end';
  const args = describeArguments(row);
  const returned = describeReturned(row);
  const result = describeResult(row, call, names);

  return (
    <>
      {arrows.map((member, at) => (
        <Exchange key={at} {...{ row, geometry }} call={member} />
      ))}
      {call.members &&
        arrows.map((member, at) => (
          <span
            key={at}
            class="dot sender"
            style={{ left: `${GUTTER_PX + xOf(member.caller)}px` }}
          />
        ))}
      <Label x={xOf(caller)} isRightward={xOf(callee) >= xOf(caller)} geometry={geometry}>
        {!isInView(call, geometry) && <span class="paths">{describeParties(call, names)}</span>}
        <b class={isEnd ? 'again' : undefined}>{call.method}</b>
        {!isEnd && call.paths.length > 0 && (
          <span class="paths">{truncateStart(call.paths.join(' '))}</span>
        )}
        {args && <span class="values">{args}</span>}
        {returned && <span class="values">⇒ {returned}</span>}
        {children}
        {result && <span class="result">{result}</span>}
      </Label>
    </>
  );
}

/** Keeps one call of a bundle for each length and direction. The longest comes first, so that it covers no other. */
function distinctArrows(call: CallEntry, { xOf }: DiagramGeometry): CallEntry[] {
  const offsetPx = ({ caller, callee }: CallEntry) => xOf(callee) - xOf(caller);
  const arrows = uniqueBy(membersOf(call), offsetPx);
  return arrows.sort((a, b) => Math.abs(offsetPx(b)) - Math.abs(offsetPx(a)));
}

/**
 * Draws the arrows of one call. A `request` row has the request, an `end` row has the reply, and any other has both. If
 * no reply came, the `end` row points at the callee again, with a tip that shows whether the call is pending or failed.
 */
function Exchange({ row, call, geometry }: CallProps) {
  const from = geometry.xOf(call.caller);
  const to = call.callee === call.caller ? from + LOOP_PX : geometry.xOf(call.callee);
  const hasReply =
    !call.isNotification && (call.outcome === 'answered' || call.outcome === 'error');
  const isEnd = row.part === 'end';
  const hasArrived = hasReply || call.isNotification || row.part === 'request';
  const unansweredTip = call.outcome === 'pending' ? 'waits' : 'breaks';
  const tip = hasArrived ? 'arrives' : unansweredTip;
  const tone = `is-${toneOf(call)}`;

  return (
    <>
      {!isEnd && <Arrow from={from} to={to} class={`request ${tone} ${tip}`} />}
      {hasReply && row.part !== 'request' && (
        <Arrow from={to} to={from} class={`reply ${tone} arrives ${isEnd ? '' : 'quick'}`} />
      )}
      {isEnd && !hasReply && <Arrow from={from} to={to} class={`reply ${tip}`} />}
    </>
  );
}

/** Truncates a long path from the left. The tooltip and the details panel show it in full. */
function truncateStart(paths: string): string {
  return paths.length > MAX_PATH_LENGTH ? `…${paths.slice(-MAX_PATH_LENGTH)}` : paths;
}

function Note({
  entry,
  geometry,
  children,
}: LabelledProps & { entry: Exclude<DiagramEntry, CallEntry> }) {
  const names = useHostNames();
  const text = describeNote(entry, names);

  if (!('on' in entry)) {
    return (
      <Label x={geometry.left} isRightward geometry={geometry}>
        <span>{text}</span>
      </Label>
    );
  }

  const x = geometry.xOf(entry.on);

  return (
    <>
      <span class="dot" style={{ left: `${GUTTER_PX + x}px` }} />
      <Label
        x={x}
        isRightward={x - geometry.left < geometry.width * RIGHTWARD_SHARE}
        geometry={geometry}
      >
        {!isInView(entry, geometry) && <span class="paths">{describeParty(entry.on, names)}</span>}
        <span class={`pill is-${pillToneOf(entry)}`}>{text}</span>
        {children}
      </Label>
    </>
  );
}

function pillToneOf(entry: DiagramEntry): string {
  if (entry.kind !== 'state') return entry.kind;
  return entry.span.paused ? 'paused' : entry.span.standing;
}

/** A row names its processes if one of their lifelines is scrolled out of view. */
function isInView(entry: DiagramEntry, { left, width, xOf }: DiagramGeometry): boolean {
  return lifelinesOf(entry).every((line) => xOf(line) >= left && xOf(line) <= left + width);
}

function Arrow({ from, to, class: name }: { from: number; to: number; class: string }) {
  const style = { left: `${GUTTER_PX + Math.min(from, to)}px`, width: `${Math.abs(to - from)}px` };
  return <span class={`arrow ${name} ${to < from ? 'leftward' : ''}`} style={style} />;
}

/** A label that starts next to `x`, but shifts as needed to stay in view. */
function Label({
  x,
  isRightward,
  geometry,
  children,
}: LabelledProps & { x: number; isRightward: boolean }) {
  const { left, width } = geometry;
  const indent = Math.max(0, isRightward ? x - left : left + width - x) + LABEL_GAP_PX;

  return (
    <span
      class={`row-label ${isRightward ? '' : 'leftward'}`}
      style={{ left: `${GUTTER_PX + left}px`, width: `${width}px` }}
    >
      <span class="indent" style={{ flexBasis: `${indent}px` }} />
      <span class="words">{children}</span>
    </span>
  );
}

/** The buttons that expand or collapse a bundle of calls and a series of repeats. One without a label shows `−`. */
function Toggles({ row, onToggle }: Pick<DiagramLineProps, 'row' | 'onToggle'>) {
  const { entry, bundle, series, isFolded, part } = row;
  if (part === 'end') return null;

  const button = (fold: Fold, label: string, title: string) => {
    const onClick = (event: MouseEvent) => {
      event.stopPropagation();
      onToggle(fold);
    };

    return (
      <button type="button" class="repeats" tabIndex={-1} title={title} onClick={onClick}>
        {label || '−'}
      </button>
    );
  };

  const bundleLabel = entry.kind === 'call' ? describeBundle(entry) : '';
  const isBundleCollapsed = bundleLabel !== '';
  const bundleTitle = isBundleCollapsed ? t('Show each call') : t('Collapse the calls');
  const seriesTitle = isFolded ? t('Show each repeat') : t('Collapse the repeats');

  return (
    <>
      {isFolded && bundleLabel && <span class="paths">{bundleLabel}</span>}
      {bundle && button(bundle, bundleLabel, bundleTitle)}
      {series && button(series[0]!, describeRepeats(row), seriesTitle)}
    </>
  );
}
