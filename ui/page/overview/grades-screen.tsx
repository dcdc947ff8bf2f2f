/** The table of grades. Clicking an answer opens the cluster in the state that the answer left. */

import type { GradedAnswer, Grades } from '../../../report/web/embedded.ts';
import { toFragment } from '../address.ts';
import { language, t, translateField, translateTerm } from '../language/language.ts';
import { LanguageSwitch } from '../language/language-switch.tsx';
import { useLoaded } from '../parts/hooks.ts';
import { InlineMarkup, Paragraph } from '../parts/inline-markup.tsx';
import { TableHead } from '../parts/table-head.tsx';
import type { Workspace } from '../workspace.ts';

/** The columns of `grades.table` that are rendered from `answers` instead, with links and translations. */
const LEADING_COLUMNS = ['answer', 'solved'] as const;
const TRAILING_COLUMNS = ['note', 'review'] as const;

export function GradesScreen({ workspace, grades }: { workspace: Workspace; grades: Grades }) {
  const { exercise: place, table, totals, answers } = grades;
  const [titles = [], ...rows] = table;
  const solvedCount = answers.filter((answer) => answer.solved).length;
  const reviewCount = answers.filter(({ review }) => review !== '').length;

  // The grades name the goals in English only. Load the exercise to translate them.
  const [info] = useLoaded(() => place && workspace.infoOf(place), []);
  const exercise = info?.exercise;
  const texts = exercise?.[language.value];
  const titleOf = (text: string) =>
    texts?.goals[exercise!.en.goals.indexOf(text)] ?? translateTerm(text);

  return (
    <main class="overview grades">
      <header class="title">
        <h1>{t('Grades')}</h1>
        <span class="place">
          {t('{solved} of {all} solved', { solved: solvedCount, all: answers.length })}
          {place && ` · ${place.file}`}
        </span>
        <LanguageSwitch />
      </header>
      <Paragraph class="empty" text={texts?.task} />
      {reviewCount > 0 && (
        <p class="note">
          {t('Answers to review: {count}. They use features that Quorate does not simulate.', {
            count: reviewCount,
          })}
        </p>
      )}
      <div>
        <table>
          <TableHead
            titles={titles.map((text, at) => <InlineMarkup key={at} text={titleOf(text)} />)}
          />
          <tbody>
            {answers.map((answer, index) => (
              <AnswerRow key={answer.name} answer={answer} index={index} cells={rows[index]!} />
            ))}
          </tbody>
        </table>
        {totals && <Totals table={totals} />}
      </div>
    </main>
  );
}

interface AnswerRowProps {
  readonly answer: GradedAnswer;
  readonly index: number;
  readonly cells: Grades['table'][number];
}

function AnswerRow({ answer, index, cells }: AnswerRowProps) {
  const { name, exercise, seed, steps, solved, review } = answer;
  const canOpen = exercise && steps.length > 0;
  const link = canOpen && toFragment({ screen: 'lab', ...exercise, seed, answer: index });
  const copiedCells = cells.slice(LEADING_COLUMNS.length, -TRAILING_COLUMNS.length);

  return (
    <tr class={review ? 'review' : undefined}>
      <th scope="row">{link ? <a href={link}>{name}</a> : name}</th>
      <td class={solved ? 'solved' : undefined}>{describeSolved(answer)}</td>
      {copiedCells.map((cell, at) => (
        <td key={at}>{cell}</td>
      ))}
      {TRAILING_COLUMNS.map((field) => (
        <td key={field}>
          <InlineMarkup text={translateField(answer, field)} />
        </td>
      ))}
    </tr>
  );
}

function describeSolved({ solved, review }: GradedAnswer): string {
  if (solved) return `✓ ${t('yes')}`;
  return t(review ? 'to review' : 'no');
}

function Totals({ table: [titles = [], ...rows] }: { table: Grades['table'] }) {
  return (
    <table class="totals">
      <TableHead titles={titles.map(translateTerm)} />
      <tbody>
        {rows.map(([student, ...cells]) => (
          <tr key={student}>
            <th scope="row">{student}</th>
            {cells.map((cell, at) => (
              <td key={at}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
