/** The sections of a lesson, each with its text and the lines to type or click. */

import { useLayoutEffect, useRef } from 'preact/hooks';
import { CALLS_LINK } from '../../../core/scenario/lesson.ts';
import type { LessonLine, SectionState } from '../../engine/protocol.ts';
import { toFragment } from '../address.ts';
import { findLessonByFile } from '../course/lessons.ts';
import { language, t } from '../language/language.ts';
import { useStore } from '../parts/hooks.ts';
import { InlineMarkup } from '../parts/inline-markup.tsx';
import { LineText } from './line-text.tsx';
import type { LabSession } from './session.ts';
import { CheckMark, NextLesson, TaskList } from './tasks.tsx';

interface LessonPanelProps {
  readonly session: LabSession;
  onLine(line: LessonLine): void;
  /** Opens the Calls view. */
  onCalls(): void;
}

type SectionLine = SectionState['lines'][number];

interface LessonPosition {
  /** The number of finished sections, and so the index of the current one. */
  readonly done: number;
  readonly firstOpen: number;
  readonly nextLine: SectionLine | undefined;
}

const PARAGRAPH_BREAK = /\n\s*\n/;

export function LessonPanel({ session, onLine, onCalls }: LessonPanelProps) {
  const { workspace, place } = session.options;
  const sections = useStore(session.sections);
  const isReady = useStore(session.isReady);
  const chineseNames = findLessonByFile(useStore(workspace.course), place.file)?.steps ?? {};

  const position = lessonPosition(sections);
  const { done, firstOpen, nextLine } = position;
  const panel = useScrollToNextLine(sections, position);

  return (
    <section class="sections" aria-label={t('Lesson')} ref={panel}>
      <h2>
        {t('Lesson')}{' '}
        <small role="status">
          {sections.length > 0 && t('{done} of {all} done', { done, all: sections.length })}
        </small>
      </h2>
      <p class="how">
        {t(
          'Type each line on its host, or click it. A line that starts with a colon controls the simulation.',
        )}{' '}
        <a href={toFragment({ screen: 'run', ...place })}>{t('Watch it')}</a>
      </p>
      {sections.map((section, at) => (
        <Section
          key={at}
          title={sectionTitle(section, at, chineseNames)}
          isOpen={at >= firstOpen && at <= done}
          {...{ section, nextLine, isReady, onLine, onCalls }}
        />
      ))}
      {done > 0 && done === sections.length && (
        <p class="standing solved">
          <b>{t('You have completed all sections.')}</b> <NextLesson session={session} />
        </p>
      )}
    </section>
  );
}

function lessonPosition(sections: readonly SectionState[]): LessonPosition {
  const done = sections.filter(({ isDone }) => isDone).length;
  // A finished section stays open until the next one is started, because its output is still on screen.
  const isBegun = sections[done]?.lines.some(({ isDone }) => isDone) ?? false;
  const firstOpen = isBegun ? done : Math.max(0, done - 1);

  const [nextLine] = sections.slice(firstOpen, done + 1).flatMap(remainingLines);
  return { done, firstOpen, nextLine };
}

/** Lines that the student has skipped are not suggested again. */
function remainingLines({ lines }: SectionState): SectionLine[] {
  const lastTyped = lines.findLastIndex(({ isDone }) => isDone);
  return lines.slice(lastTyped + 1);
}

/** Returns the ref for the panel. */
function useScrollToNextLine(
  sections: readonly SectionState[],
  { nextLine, done }: LessonPosition,
) {
  const panel = useRef<HTMLElement>(null);

  useLayoutEffect(() => {
    const line = panel.current!.querySelector('[aria-current], .standing');
    // Scroll to the section. Then scroll to the next line, unless that would skip the section's text.
    line?.closest('details')?.scrollIntoView({ block: 'nearest' });
    const beginsSection = nextLine && sections.some(({ lines }) => lines[0] === nextLine);
    if (!beginsSection) line?.scrollIntoView({ block: 'nearest' });
  }, [nextLine?.host, nextLine?.text, done]);

  return panel;
}

function sectionTitle(
  section: SectionState,
  index: number,
  chineseNames: Readonly<Record<string, string>>,
): string {
  const { name } = section[language.value];
  if (name === undefined) return t('Section {number}', { number: index + 1 });

  const isTranslatedByCourse = language.value === 'zh' && Object.hasOwn(chineseNames, name);
  return isTranslatedByCourse ? chineseNames[name]! : name;
}

interface SectionProps extends Pick<LessonPanelProps, 'onLine' | 'onCalls'> {
  readonly section: SectionState;
  readonly title: string;
  readonly isOpen: boolean;
  readonly nextLine: SectionLine | undefined;
  readonly isReady: boolean;
}

function Section({ section, title, isOpen, nextLine, isReady, onLine, onCalls }: SectionProps) {
  const { isDone, lines, tasks } = section;
  const paragraphs = section[language.value].text.split(PARAGRAPH_BREAK);

  return (
    <details open={isOpen}>
      <summary class={isDone ? 'done' : undefined}>
        <CheckMark isDone={isDone} /> {title}
      </summary>
      {paragraphs.map((paragraph, at) => (
        <LessonParagraph key={at} text={paragraph} onCalls={onCalls} />
      ))}
      <ol class="lines">
        {lines.map((line, at) => (
          <Line key={at} isNext={line === nextLine} {...{ line, isReady, onLine }} />
        ))}
      </ol>
      {tasks.length > 0 && (
        <details class="help">
          <summary>{t('When is this section done?')}</summary>
          <TaskList tasks={tasks} />
        </details>
      )}
    </details>
  );
}

interface LineProps extends Pick<SectionProps, 'isReady' | 'onLine'> {
  readonly line: SectionLine;
  readonly isNext: boolean;
}

function Line({ line, isNext, isReady, onLine }: LineProps) {
  const isEnabled = isReady && !line.isIncomplete;

  return (
    <li class={line.isDone ? 'typed' : undefined}>
      <button
        type="button"
        aria-current={isNext ? 'step' : undefined}
        aria-disabled={!isEnabled}
        onClick={() => isEnabled && onLine(line)}
      >
        <LineText line={line} />
        {line.isDone && (
          <span role="img" aria-label={t('done')}>
            ✓
          </span>
        )}
      </button>
    </li>
  );
}

function LessonParagraph({ text, onCalls }: { text: string; onCalls(): void }) {
  // The odd parts are the labels of links.
  const parts = text.split(CALLS_LINK).map((part, at) =>
    at % 2 === 0 ? (
      <InlineMarkup key={at} text={part} />
    ) : (
      <button key={at} type="button" class="link" onClick={onCalls}>
        {part}
      </button>
    ),
  );
  return text === '' ? null : <p>{parts}</p>;
}
