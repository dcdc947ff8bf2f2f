/** The lessons of a course: their order and their links. */

import type { Course, CourseLesson } from '../../../report/web/embedded.ts';
import type { ScenarioInfo } from '../../engine/protocol.ts';
import { type Address, toFragment } from '../address.ts';
import { language } from '../language/language.ts';

export interface Lesson extends CourseLesson {
  /** `chapter` and `number` both start at 1. */
  readonly chapter: number;
  readonly number: number;
}

export function listLessons(course: Course | undefined): Lesson[] {
  return (course?.chapters ?? []).flatMap(({ lessons }, chapter) =>
    lessons.map((lesson, at) => ({ ...lesson, chapter: chapter + 1, number: at + 1 })),
  );
}

/** Prefers the title of the lesson or the task of the exercise, because those are translated. */
export function displayName({ name, exercise }: ScenarioInfo, lesson: Lesson | undefined): string {
  const task = language.value === 'zh' ? exercise?.zh.task : undefined;
  return lesson?.[language.value].title ?? task ?? name;
}

export function findLessonByFile(course: Course | undefined, file: string): Lesson | undefined {
  return listLessons(course).find((lesson) => lesson.file === file);
}

export function lessonAfter(course: Course | undefined, file: string): Lesson | undefined {
  const lessons = listLessons(course);
  const at = lessons.findIndex((lesson) => lesson.file === file);
  return at < 0 ? undefined : lessons[at + 1];
}

export function lessonAddress({ kind, file, lessonStart }: Lesson): Address {
  if (lessonStart !== undefined) return { screen: 'lab', file, index: 0, before: lessonStart };
  return { screen: kind === 'scenario' ? 'run' : 'lab', file, index: 0 };
}

/** An exercise is linked by number, because its file name often gives the solution away. */
export function lessonLink(lesson: Lesson): string {
  const { kind, chapter, number } = lesson;
  return toFragment(
    kind === 'exercise' ? { screen: 'lesson', chapter, number } : lessonAddress(lesson),
  );
}
