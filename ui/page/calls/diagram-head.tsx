/** The top of a sequence diagram, and the lifelines that hang from it. */

import { runsOf } from '../../../core/base/util/lists.ts';
import { t } from '../language/language.ts';
import { useHostNames } from '../parts/host-names.ts';
import { type DiagramGeometry, GUTTER_PX, NARROW_COLUMN_PX, ROW_PX } from './geometry.ts';
import { countStates, type Lifeline } from './lifelines.ts';
import type { DiagramRow } from './rows.ts';

const BETWEEN_WORDS = /(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|(?<=\/)/;

interface DiagramHeadProps {
  readonly columns: readonly Lifeline[];
  readonly columnPx: number;
  /** The lifelines of the selected row. */
  readonly marked: readonly Lifeline[];
}

export function DiagramHead({ columns, columnPx, marked }: DiagramHeadProps) {
  const names = useHostNames();
  return (
    <div class={`diagram-head ${columnPx < NARROW_COLUMN_PX ? 'narrow' : ''}`} aria-hidden="true">
      <span class="corner">
        <span>{t('time (s)')}</span>
      </span>
      {runsOf(columns, ({ host }) => host).map((hostLifelines) => {
        const { host } = hostLifelines[0]!;
        return (
          <div
            key={host}
            class="head-host"
            style={{ width: `${hostLifelines.length * columnPx}px` }}
          >
            <b title={host}>{host === '' ? t('no server') : names.of(host)}</b>
            <div>
              {hostLifelines.map((lifeline, at) => (
                <span
                  key={at}
                  title={lifeline.role}
                  class={marked.includes(lifeline) ? 'marked' : undefined}
                >
                  <span class="head-role">{withBreaks(lifeline.role)}</span>
                </span>
              ))}
            </div>
          </div>
        );
      })}
    </div>
  );
}

/** Lets a name such as `QuorumPeerMain` wrap between its words. */
function withBreaks(role: string) {
  return role.split(BETWEEN_WORDS).flatMap((word, at) => [word, <wbr key={at} />]);
}

interface LifelineStripesProps {
  readonly columns: readonly Lifeline[];
  /** The rows in view, and the index of the first. */
  readonly rows: readonly DiagramRow[];
  readonly first: number;
  readonly endMs: number;
  readonly geometry: DiagramGeometry;
}

/** Draws each lifeline in the colours of its states, as the timeline does. */
export function LifelineStripes({ columns, rows, first, endMs, geometry }: LifelineStripesProps) {
  const stripes = columns.flatMap((lifeline, column) => {
    const stateClasses = rows.map(({ timeMs }) => stateClassAt(lifeline, timeMs, endMs));
    let top = first * ROW_PX;
    return runsOf(stateClasses, (stateClass) => stateClass).map((run, at) => {
      const style = {
        left: `${GUTTER_PX + geometry.xOf(lifeline)}px`,
        top: `${top}px`,
        height: `${run.length * ROW_PX}px`,
      };
      top += run.length * ROW_PX;
      return <span key={`${column} ${at}`} class={`stripe is-${run[0]}`} style={style} />;
    });
  });
  return <div aria-hidden="true">{stripes}</div>;
}

function stateClassAt(lifeline: Lifeline, timeMs: number, endMs: number): string {
  if (lifeline.spans.length === 0) return 'plain';
  const span = lifeline.spans[countStates(lifeline, timeMs) - 1];
  // A span that reaches `endMs` was ended by the end of the run, so its process is still up.
  if (!span || (span.toMs <= timeMs && span.toMs < endMs)) return 'down';
  return span.paused ? 'paused' : span.standing;
}
