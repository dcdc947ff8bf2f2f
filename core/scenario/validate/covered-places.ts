/** Finds the places that a waiver on a step or a check covers. */

import { groupBy } from '../../base/util/lists.ts';
import type { MapNode, SourceNode, Span } from '../../plugin/values/source.ts';
import { contains, type Waiver } from '../../rules/waiver.ts';
import type { StepBase } from '../step-parts.ts';

export interface StepWaiver {
  readonly waiver: Waiver;
  /** The step that has the waiver, and all that it contains or includes. */
  readonly steps: readonly StepBase[];
}

/**
 * A note belongs to a place, and all uses of a file share their places. So a waiver covers an included step only if
 * every use of that step has one. Otherwise, a waiver on the first `use: ./healthy.yaml` would hide a failure of the
 * second.
 */
export function placeStepWaivers(
  stepWaivers: readonly StepWaiver[],
  sources: ReadonlyMap<StepBase, MapNode>,
): Waiver[] {
  const placeOf = ({ at }: StepBase) => `${at.file}:${at.line}:${at.column}`;

  return groupBy(stepWaivers, ({ waiver }) => waiver.code).flatMap((ofCode) => {
    const waived = new Set(ofCode.flatMap(({ steps }) => steps));
    const unwaived = sources.keys().filter((step) => !waived.has(step));
    const exposedPlaces = new Set(unwaived.map(placeOf));

    return ofCode.map(({ waiver, steps }) => {
      const placesOf = (step: StepBase) => [sources.get(step) ?? []].flat().flatMap(placesIn);
      const exposed = steps.filter((step) => exposedPlaces.has(placeOf(step))).flatMap(placesOf);
      // A group's own text includes a step that a YAML alias repeats elsewhere.
      const isExposed = (place: Span) => exposed.some((other) => contains(place, other));
      return { ...waiver, covers: steps.flatMap(placesOf).filter((place) => !isExposed(place)) };
    });
  });
}

/** The places of all keys and values below a node, at any of which a note can be. */
export function placesIn(node: SourceNode): Span[] {
  if (node.kind === 'list') return [node.at, ...node.items.flatMap(placesIn)];
  if (node.kind === 'map')
    return [node.at, ...node.entries.flatMap(({ keyAt, value }) => [keyAt, ...placesIn(value)])];

  const { file, line } = { ...node.at, ...node.origin };
  const lines = node.block ? node.text.trimEnd().split('\n') : [];
  return [
    node.at,
    ...lines.map((_, at) => ({
      file,
      line: line + at,
      column: 1,
      length: Number.MAX_SAFE_INTEGER,
    })),
  ];
}
