/** Invariant: a region opens with all acknowledged edits, so its previous server's WALs must have been split. */

import { type ClusterPlan, defineInvariant, type TraceEvent } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { plannedKeys } from '../../hadoop-common/api.ts';
import {
  coversFile,
  type Deletion,
  onDeletion,
  partialDeletionHint,
  touchesFolder,
} from '../../zookeeper/api.ts';
import { HBASE_FILES } from '../conf/places.ts';
import { fileName, SPLITTING_SUFFIX } from '../fs/layout.ts';

/** The sequence id with which a region without edits opens. */
const FIRST_SEQUENCE_ID = 2;

interface Edit {
  readonly seq: number;
  /** The name of its WAL. */
  readonly log: string;
}

interface Acknowledged {
  /** The sequence id of the region's last acknowledged edit that is in a store file. */
  flushedSeq: number;
  /** The acknowledged edits that are only in WALs. */
  unflushed: Edit[];
  /** How many deletions there had been by then. */
  readonly deletionsBefore: number;
}

interface State {
  readonly cluster: ClusterPlan | undefined;
  readonly last: Map<string, Acknowledged>;
  readonly deletions: Deletion[];
  /** The regions that `accept-loss` allows to open once with older data, which must survive from then on. */
  readonly restoring: Set<string>;
  /** The names of the WALs that a command has deleted or replaced, and that were then skipped as corrupt. */
  readonly abandoned: Set<string>;
  /** How many edits were lost with those WALs. */
  excusedEdits: number;
  /** The last other WAL that was skipped. */
  skippedLog?: string;
}

export const acknowledgedSurvive = defineInvariant({
  summary: 'a region opens with all of its acknowledged edits',
  start: (cluster?: ClusterPlan): State => ({
    cluster,
    last: new Map(),
    deletions: [],
    restoring: new Set(),
    abandoned: new Set(),
    excusedEdits: 0,
  }),
  dataOf: 'HRegionServer',
  afterLoss(state) {
    for (const region of state.last.keys()) state.restoring.add(region);
    state.last.clear();
    state.abandoned.clear();
    delete state.skippedLog;
  },
  excused: ({ excusedEdits }) =>
    excusedEdits > 0
      ? msg`[abandoned-edits] a command has replaced a log, and hbase.hlog.split.skip.errors has skipped it. Acknowledged edits lost: ${excusedEdits}`
      : undefined,
  background: onDeletion(({ deletions }: State, deletion) => deletions.push(deletion)),
  on: {
    'edit-acknowledged': ({ last, deletions }, { data }) => {
      const region = String(data.region);
      const { flushedSeq = 0, unflushed = [] } = last.get(region) ?? {};
      unflushed.push({ seq: Number(data.seq), log: String(data.log) });
      last.set(region, { flushedSeq, unflushed, deletionsBefore: deletions.length });
    },
    flushed: ({ last }, { data }) => {
      const edits = last.get(String(data.region));
      if (!edits) return;
      const isFlushed = ({ seq }: Edit) => seq <= Number(data.seq);
      edits.flushedSeq = highestSeq(edits.unflushed.filter(isFlushed), edits.flushedSeq);
      edits.unflushed = edits.unflushed.filter((edit) => !isFlushed(edit));
    },
    'log-skipped': (state, { data }) => {
      const path = String(data.path);
      if (data.why === 'corrupt' && wasReplaced(state, path)) state.abandoned.add(fileName(path));
      else state.skippedLog = path;
    },
    'replay-gap': (state, event, fail) => {
      const { region, first, last } = event.data;
      const isLost = ({ seq }: Edit) => seq >= Number(first) && seq <= Number(last);
      excuseAbandoned(state, event, isLost);
      const seq = state.last.get(String(region))?.unflushed.find(isLost)?.seq;
      if (seq === undefined) return;
      fail(
        msg`[region-opens-without] region ${region} opens without edit ${seq}, which was acknowledged`,
        lossHint(state, event),
      );
    },
    'snapshot-restored': ({ last }, { data }) => {
      for (const region of data.regions as string[]) last.delete(region);
    },
    'region-opened': (state, event, fail) => {
      const { cluster, last } = state;
      const { data } = event;
      if (state.restoring.delete(String(data.region)))
        last.set(String(data.region), {
          flushedSeq: Number(data.seq) - 1,
          unflushed: [],
          deletionsBefore: state.deletions.length,
        });
      excuseAbandoned(state, event, (edit) => edit.seq >= Number(data.seq));
      const { flushedSeq = 0, unflushed = [] } = last.get(String(data.region)) ?? {};
      const seq = highestSeq(unflushed, flushedSeq);
      if (Number(data.seq) > seq) return;
      const root = rootDirOf(event, cluster);
      const since = deletionsSinceEdit(state, event);
      // Only hbase:meta has the same name in a new cluster.
      const isNew = data.table === 'hbase:meta' && Number(data.seq) <= FIRST_SEQUENCE_ID;
      if (isNew && since.some((deletion) => coversFile(deletion, `${root}/hbase.id`))) {
        last.delete(String(data.region));
        return;
      }
      fail(
        msg`[region-opens-edit] region ${data.region} opens at edit ${data.seq}, and ${seq} was acknowledged`,
        lossHint(state, event),
      );
    },
  },
});

/** Whether a command has deleted or replaced this very WAL, before or after the master renamed its folder. */
function wasReplaced({ deletions }: State, log: string): boolean {
  const places = [log, log.replace(`${SPLITTING_SUFFIX}/`, '/')];
  return deletions.some(({ paths }) =>
    paths.some(({ store, path }) => store === 'hdfs' && places.includes(path)),
  );
}

function highestSeq(edits: readonly Edit[], atLeast: number): number {
  return edits.reduce((highest, { seq }) => Math.max(highest, seq), atLeast);
}

/** Counts and forgets the edits that the event's region has lost with an abandoned WAL. */
function excuseAbandoned(
  state: State,
  { data }: TraceEvent,
  isLost: (edit: Edit) => boolean,
): void {
  const edits = state.last.get(String(data.region));
  if (!edits) return;
  const kept = edits.unflushed.filter((edit) => !(isLost(edit) && state.abandoned.has(edit.log)));
  state.excusedEdits += edits.unflushed.length - kept.length;
  edits.unflushed = kept;
}

/** The deletions in HBase's folder since the last acknowledged edit of the event's region. */
function deletionsSinceEdit({ cluster, last, deletions }: State, event: TraceEvent): Deletion[] {
  const since = deletions.slice(last.get(String(event.data.region))?.deletionsBefore);
  return since.filter((deletion) => touchesFolder(deletion, rootDirOf(event, cluster)));
}

function lossHint(state: State, event: TraceEvent) {
  const { skippedLog } = state;
  if (skippedLog !== undefined)
    return msg`[skipped-log-loses] hbase.hlog.split.skip.errors has skipped ${skippedLog}. If you accept the loss, switch hbase/acknowledged-survive off with "without"`;
  const [deletion] = deletionsSinceEdit(state, event);
  return deletion && partialDeletionHint(deletion, 'hbase/acknowledged-survive');
}

function rootDirOf({ host }: TraceEvent, cluster: ClusterPlan | undefined): string {
  const plan = cluster?.hosts.find(({ name }) => name === host);
  return (plan && plannedKeys(plan, HBASE_FILES).get('hbase.rootdir')?.trim()) ?? '/hbase';
}
