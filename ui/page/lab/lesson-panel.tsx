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

export function LessonPanel({ session, onLine, onCalls }: LessonPanelProps) {
  const { workspace, place } = session.options;
  const sections = useStore(session.sections);
  const isReady = useStore(session.isReady);
  const chineseNames = findLessonByFile(useStore(workspace.course), place.file)?.steps ?? {};
  const done = sections.filter(({ isDone }) => isDone).length;
  // A finished section stays open until the next one is started, because its output is still on screen.
  const isBegun = sections[done]?.lines.some(({ isDone }) => isDone) ?? false;
  const firstOpen = isBegun ? done : Math.max(0, done - 1);

  // The line to suggest: the one after the last typed line, in the first open section that has one. Lines that the
  // student has skipped are not suggested again.
  const next = sections
    .slice(firstOpen, done + 1)
    .flatMap(({ lines }) => lines.slice(lines.findLastIndex(({ isDone }) => isDone) + 1))[0];
  const panel = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const line = panel.current!.querySelector('[aria-current], .standing');
    // Scroll to the section. Then scroll to the next line, unless that would skip the section's text.
    line?.closest('details')?.scrollIntoView({ block: 'nearest' });
    const isFirst = sections.some(({ lines }) => next !== undefined && lines[0] === next);
    if (!isFirst) line?.scrollIntoView({ block: 'nearest' });
  }, [next?.host, next?.text, done]);

  const nameOf = (section: SectionState, at: number) => {
    const { name } = section[language.value];
    if (name === undefined) return t('Section {number}', { number: at + 1 });
    const isInCourse = language.value === 'zh' && Object.hasOwn(chineseNames, name);
    return isInCourse ? chineseNames[name] : name;
  };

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
        <details key={at} open={at >= firstOpen && at <= done}>
          <summary class={section.isDone ? 'done' : undefined}>
            <CheckMark isDone={section.isDone} /> {nameOf(section, at)}
          </summary>
          {section[language.value].text.split(/\n\s*\n/).map((paragraph, at) => (
            <LessonParagraph key={at} text={paragraph} onCalls={onCalls} />
          ))}
          <ol class="lines">
            {section.lines.map((line, at) => (
              <li key={at} class={line.isDone ? 'typed' : undefined}>
                <button
                  type="button"
                  aria-current={line === next ? 'step' : undefined}
                  aria-disabled={!isReady || line.isIncomplete === true}
                  onClick={() => isReady && !line.isIncomplete && onLine(line)}
                >
                  <LineText line={line} />
                  {line.isDone && (
                    <span role="img" aria-label={t('done')}>
                      ✓
                    </span>
                  )}
                </button>
              </li>
            ))}
          </ol>
          {section.tasks.length > 0 && (
            <details class="help">
              <summary>{t('When is this section done?')}</summary>
              <TaskList tasks={section.tasks} />
            </details>
          )}
        </details>
      ))}
      {done > 0 && done === sections.length && (
        <p class="standing solved">
          <b>{t('You have completed all sections.')}</b> <NextLesson session={session} />
        </p>
      )}
    </section>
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
