/** Reads each file that a step has edited from all hosts: as it was before the steps, and as it is now. */

import { groupBy } from '../../../core/base/util/lists.ts';
import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { FileState } from '../../../core/simulator/host/records/audit.ts';
import type { HostInspector } from '../../../core/trace/calls/read-log.ts';
import type { RecordedChange } from '../causes/changes.ts';
import type { SymptomSources } from '../causes/symptoms.ts';
import { normalized } from '../causes/usage.ts';

export interface EditedFile {
  readonly path: string;
  /** Oldest first. */
  readonly edits: readonly RecordedChange[];
  /** Omits the hosts on which the content is unknown. */
  readonly copies: FileCopy[];
}

export interface FileCopy {
  readonly host: HostPlan;
  /** Empty if the file was missing. */
  readonly before: string;
  /** Undefined if the file is missing. */
  readonly now: string | undefined;
  readonly isWrittenByDaemon: boolean;
}

export async function readEditedFiles(
  inspect: HostInspector,
  { traceIndex, usage, changes }: SymptomSources,
): Promise<EditedFile[]> {
  const stepEdits = changes.filter(({ step, action }) => step && action !== 'permissions');
  if (stepEdits.length === 0) return [];

  const files = groupBy(stepEdits, ({ path }) => path).map(
    (edits): EditedFile => ({ path: edits[0]!.path, edits, copies: [] }),
  );
  const probe = { kind: 'file-states', paths: files.map(({ path }) => path) } as const;

  for (const host of traceIndex.sources.cluster.hosts) {
    const states = ((await inspect(host.index, probe)) ?? []) as FileState[];
    const { changes: hostChanges = [], lastDroppedUs = null } = usage.audits.get(host.index) ?? {};

    for (const [index, { text, exists, isWrittenByDaemon }] of states.entries()) {
      const { path, edits, copies } = files[index]!;
      // A dropped change may have been to this file, so its earlier content is unknown.
      if (lastDroppedUs !== null && lastDroppedUs >= edits[0]!.time) continue;

      const firstChange = hostChanges.find(
        (change) => change.time >= edits[0]!.time && normalized(change.path) === path,
      );
      const before = firstChange ? firstChange.before : text;
      if (before === null || text === null) continue;

      copies.push({ host, before, now: exists ? text : undefined, isWrittenByDaemon });
    }
  }

  return files;
}
