/** The table of grades. Clicking an answer opens the cluster in the state that the answer left. */

import type { Grades } from '../../../report/web/embedded.ts';
import { toFragment } from '../address.ts';
import { language, t, translateField, translateTerm } from '../language/language.ts';
import { LanguageSwitch } from '../language/language-switch.tsx';
import { useLoaded } from '../parts/hooks.ts';
import { InlineMarkup, Paragraph } from '../parts/inline-markup.tsx';
import { TableHead } from '../parts/table-head.tsx';
import type { Workspace } from '../workspace.ts';

/**
 * `grades.table` starts with the columns `answer` and `solved`, and ends with `note` and `review`. Those four are
 * rendered from `answers`, with links and translations, so only the cells between them are copied from the table.
 */
export function GradesScreen({ workspace, grades }: { workspace: Workspace; grades: Grades }) {
  const { exercise: place, table, totals, answers } = grades;
  const [titles = [], ...rows] = table;
  const solved = answers.filter((answer) => answer.solved).length;
  const unsure = answers.filter(({ review }) => review !== '').length;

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
          {t('{solved} of {all} solved', { solved, all: answers.length })}
          {place && ` · ${place.file}`}
        </span>
        <LanguageSwitch />
      </header>
      <Paragraph class="empty" text={texts?.task} />
      {unsure > 0 && (
        <p class="note">
          {t('Answers to review: {count}. They use features that Quorate does not simulate.', {
            count: unsure,
          })}
        </p>
      )}
      <div>
        <table>
          <TableHead
            titles={titles.map((text, at) => <InlineMarkup key={at} text={titleOf(text)} />)}
          />
          <tbody>
            {answers.map(({ name, exercise, seed, steps, solved, review }, answer) => (
              <tr key={name} class={review ? 'review' : undefined}>
                <th scope="row">
                  {!exercise || steps.length === 0 ? (
                    name
                  ) : (
                    <a href={toFragment({ screen: 'lab', ...exercise, seed, answer })}>{name}</a>
                  )}
                </th>
                <td class={solved ? 'solved' : undefined}>
                  {solved ? `✓ ${t('yes')}` : t(review ? 'to review' : 'no')}
                </td>
                {rows[answer]!.slice(2, -2).map((cell, at) => (
                  <td key={at}>{cell}</td>
                ))}
                {(['note', 'review'] as const).map((field) => (
                  <td key={field}>
                    <InlineMarkup text={translateField(answers[answer]!, field)} />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
        {totals && <Totals table={totals} />}
      </div>
    </main>
  );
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
