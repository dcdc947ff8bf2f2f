/** The student's progress in a lesson, read from the browser's storage. */

import { loadWork } from '../lab/saved-work.ts';
import { type Lesson, lessonAddress } from './lessons.ts';

export type LessonStatus = 'new' | 'begun' | 'done';

export function lessonStatus(lesson: Lesson): LessonStatus {
  const { steps, hints, isDone, draft } = loadWork(lessonAddress(lesson));
  // Progress saved by older versions marks a lesson as done once its run was watched. That still counts.
  const isWatched = loadWork({ screen: 'run', file: lesson.file, index: 0 }).isDone;
  // A lesson that is just a cluster file has no goal, so any typed step completes it.
  if (isDone || isWatched || (lesson.kind === 'cluster' && steps.length > 0)) return 'done';
  return steps.length > 0 || hints > 0 || draft ? 'begun' : 'new';
}
