/** Makes the failure of a storm name the lines of its saved file, without running that file. */

import { dirname } from 'node:path';
import type { Failure } from '../../../core/result/failure.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';

interface Place {
  readonly file: string;
  readonly line: number;
}

/** `ran` and `saved` are the same scenario, in two layouts. */
export function relocateFailure(failure: Failure, ran: ScenarioModel, saved: ScenarioModel) {
  const [from, to] = [placesOf(ran), placesOf(saved)];

  const newPlace = ({ file, line }: Partial<Place>): Place | undefined => {
    if (file === ran.at.file) return to[from.findIndex((place) => place.line === line)] ?? saved.at;
    // The saved scenario defines its cluster inline, so locations in the generated cluster file map to the scenario.
    if (file === ran.cluster.file && dirname(file) === dirname(ran.at.file)) return saved.at;
    return undefined;
  };

  const move = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(move);
    if (typeof value !== 'object' || value === null) return value;
    // A step's result has a file and a line among its other fields.
    const parts = Object.entries(value).map(([key, part]) => [key, move(part)]);
    return { ...Object.fromEntries(parts), ...newPlace(value) };
  };

  return move(failure) as Failure;
}

function placesOf({ timeline, workloads, eventually }: ScenarioModel): Place[] {
  return [...timeline, ...workloads, ...eventually.flatMap(({ steps }) => steps)].map(
    ({ at }) => at,
  );
}
