/** The record of a finished job: the content of its `.jhist` file, and the name of that file. */

import type { Counters } from '../counters.ts';
import type { CompletionEvent, JobState, TaskReport } from '../protocols/mr-client-protocol.ts';

/** The fields that are encoded in the name of the file. */
export interface JobIndex {
  readonly jobId: string;
  readonly submittedAt: number;
  readonly user: string;
  readonly name: string;
  readonly finishedAt: number;
  /** The number of successful map tasks; 0 if the job did not succeed. */
  readonly maps: number;
  readonly reduces: number;
  readonly state: JobState;
  readonly queue: string;
  readonly startedAt: number;
}

export interface JobRecord extends JobIndex {
  /** `job.xml` in the staging folder. */
  readonly jobFile: string;
  readonly diagnostics: string;
  /** Undefined for a job that did not succeed. */
  readonly counters?: Readonly<Record<'map' | 'reduce' | 'total', Counters>>;
  readonly tasks: readonly TaskReport[];
  readonly events: readonly CompletionEvent[];
}

const EXTENSION = '.jhist';
/** `mapreduce.jobhistory.jobname.limit` */
const NAME_LENGTH = 50;

/** `URLEncoder.encode`. Hyphens are escaped too, because they separate the fields. */
const encoded = (text: string): string =>
  encodeURIComponent(text).replaceAll('%20', '+').replaceAll('-', '%2D');

const decoded = (text: string): string => decodeURIComponent(text.replaceAll('+', '%20'));

/** The name of a finished job's history file. The name encodes the job's summary. */
export function historyFileName(job: JobIndex): string {
  const parts = [
    job.jobId,
    job.submittedAt,
    encoded(job.user),
    encoded(job.name.slice(0, NAME_LENGTH)),
    job.finishedAt,
    job.maps,
    job.reduces,
    job.state,
    encoded(job.queue),
    job.startedAt,
  ];
  return `${parts.join('-')}${EXTENSION}`;
}

/** Parses the name of a history file. @returns undefined if the name is not of that form */
export function parseFileName(file: string): JobIndex | undefined {
  const parts = file.endsWith(EXTENSION) ? file.slice(0, -EXTENSION.length).split('-') : [];
  const [jobId, submitted, user, name, finished, maps, reduces, state, queue, started] = parts;
  if (jobId === undefined || started === undefined) return undefined;

  return {
    jobId,
    submittedAt: Number(submitted),
    user: decoded(user ?? ''),
    name: decoded(name ?? ''),
    finishedAt: Number(finished),
    maps: Number(maps),
    reduces: Number(reduces),
    state: state as JobState,
    queue: decoded(queue ?? ''),
    startedAt: Number(started),
  };
}
