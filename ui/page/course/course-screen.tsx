/** The start page of a course: its chapters, the student's progress, and a search field. */

import { useState } from 'preact/hooks';
import { type Course, LESSON_LEVELS, type LocalizedTitle } from '../../../report/web/embedded.ts';
import { language, t } from '../language/language.ts';
import { LanguageSwitch } from '../language/language-switch.tsx';
import { useStore } from '../parts/hooks.ts';
import { Icon } from '../parts/icon.tsx';
import { InlineMarkup, Paragraph } from '../parts/inline-markup.tsx';
import { useDocumentTitle } from '../parts/title.tsx';
import type { Workspace } from '../workspace.ts';
import { type Lesson, lessonLink, listLessons } from './lessons.ts';
import { lessonStatus } from './progress.ts';

const isDone = (lesson: Lesson) => lessonStatus(lesson) === 'done';

export function CourseScreen({ workspace, course }: { workspace: Workspace; course: Course }) {
  const [search, setSearch] = useState('');
  const readErrors = useStore(workspace.readErrors);
  const { title, about } = course[language.value];
  useDocumentTitle(title);

  const lessons = listLessons(course);
  const matching = lessons.filter((lesson) => matches(lesson, course, search));
  const next =
    lessons.find((lesson) => lessonStatus(lesson) === 'begun') ??
    lessons.find((lesson) => !isDone(lesson));
  const isNew = lessons.every((lesson) => lessonStatus(lesson) === 'new');

  return (
    <main class="course">
      <nav>
        {workspace.embedded.links?.map((link) => (
          <a key={link.href} href={link.href} lang={link.language}>
            {link.title}
          </a>
        ))}
        <a href="#/all">{t('All scenarios')}</a>
        <LanguageSwitch />
      </nav>
      <header>
        <h1>{title}</h1>
        <Paragraph text={about} />
        <div class="begin">
          {next && (
            <a class="button main" href={lessonLink(next)}>
              {isNew ? t('Begin') : t('Continue: {title}', { title: next[language.value].title })}
            </a>
          )}
          <input
            type="search"
            aria-label={t('Search')}
            placeholder={t('Search titles and error messages')}
            value={search}
            onInput={({ currentTarget }) => setSearch(currentTarget.value)}
          />
        </div>
      </header>
      {readErrors.map((sentence) => (
        <Paragraph key={sentence} class="problem" text={sentence} />
      ))}
      <div class="chapters">
        {course.chapters.map((chapter, at) => {
          const isInChapter = (lesson: Lesson) => lesson.chapter === at + 1;
          const shown = matching.filter(isInChapter);
          if (shown.length === 0) return null;
          const props = { chapter, shown, all: lessons.filter(isInChapter) };
          return <Chapter key={at} number={at + 1} isSearched={search.trim() !== ''} {...props} />;
        })}
      </div>
      {matching.length === 0 && <p class="empty">{t('No results.')}</p>}
    </main>
  );
}

/** Searches both languages. An error message that is pasted from a log also finds its exercise. */
function matches(lesson: Lesson, { chapters }: Course, search: string): boolean {
  const { en, zh, message = '', chapter } = lesson;
  const wanted = search.toLowerCase();
  if (message !== '' && wanted.includes(message.toLowerCase())) return true;
  const chapterTitle = chapters[chapter - 1]![language.value].title;
  const text = [en.title, en.about, zh.title, zh.about, message, chapterTitle]
    .join(' ')
    .toLowerCase();
  return wanted.split(/\s+/).every((word) => text.includes(word));
}

interface ChapterProps {
  readonly number: number;
  readonly chapter: LocalizedTitle;
  readonly all: readonly Lesson[];
  readonly shown: readonly Lesson[];
  readonly isSearched: boolean;
}

/** A chapter with more exercises than this shows them collapsed. */
const MAX_EXPANDED_EXERCISES = 6;

function Chapter({ number, chapter, all: lessons, shown, isSearched }: ChapterProps) {
  const { title, about } = chapter[language.value];
  const done = lessons.filter(isDone).length;
  const isShort =
    lessons.filter(({ level }) => level !== 'lessons').length <= MAX_EXPANDED_EXERCISES;

  return (
    <section class="chapter" aria-labelledby={`chapter-${number}`}>
      <header>
        <h2 id={`chapter-${number}`}>
          <i>{number}</i> {title}
        </h2>
        <small>{t('{done} of {all} done', { done, all: lessons.length })}</small>
        <progress value={done} max={lessons.length} aria-label={title} />
        <Paragraph text={about} />
      </header>
      {LESSON_LEVELS.map((level) => {
        const levelLessons = shown.filter((lesson) => lesson.level === level);
        if (levelLessons.length === 0) return null;

        const list = (
          <ul key={level}>
            {levelLessons.map((lesson) => (
              <LessonRow key={lesson.number} lesson={lesson} isSearched={isSearched} />
            ))}
          </ul>
        );
        if (level === 'lessons') return list;

        const isBegun =
          !levelLessons.every(isDone) &&
          levelLessons.some((lesson) => lessonStatus(lesson) !== 'new');
        return (
          <details key={level} open={isSearched || isShort || isBegun}>
            <summary>
              {t(LEVEL_TITLES[level])}
              <small>
                {levelLessons.filter(isDone).length} / {levelLessons.length}
              </small>
            </summary>
            {list}
          </details>
        );
      })}
    </section>
  );
}

const LEVEL_TITLES = {
  easy: 'Easy exercises',
  medium: 'Medium exercises',
  hard: 'Hard exercises',
} as const;

/** One row of the lesson list. Shows an exercise's error message only in search results, to avoid spoiling it. */
function LessonRow({ lesson, isSearched }: { lesson: Lesson; isSearched: boolean }) {
  const { title, about } = lesson[language.value];
  const standing = lessonStatus(lesson);
  const icon = lesson.kind === 'scenario' && !lesson.lessonStart ? 'play' : 'prompt';

  return (
    <li>
      <a class={`lesson ${standing}`} href={lessonLink(lesson)}>
        <span class="mark" role="img" aria-label={t(standing === 'new' ? 'to do' : standing)}>
          {standing === 'done' ? '✓' : <Icon name={icon} />}
        </span>
        <span>
          <InlineMarkup text={title} />
          {about && (
            <small>
              <InlineMarkup text={about} />
            </small>
          )}
          {isSearched && <samp>{lesson.message}</samp>}
        </span>
      </a>
    </li>
  );
}
