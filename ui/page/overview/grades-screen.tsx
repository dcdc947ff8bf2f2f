/** The points of all answers to an exercise. A name opens the cluster as that answer leaves it. */

import { useEffect, useState } from 'preact/hooks';
import type { Grades } from '../../../core/report/web/embedded.ts';
import type { ExerciseInfo } from '../../engine/protocol.ts';
import { toFragment } from '../address.ts';
import { language, t, told } from '../language/language.ts';
import { LanguageSwitch } from '../language/language-switch.tsx';
import { Marked } from '../parts/marked.tsx';
import type { Workspace } from '../workspace.ts';

/** A note may have a semicolon of its own. */
const BETWEEN_NOTES = /; (?=not kept: |left out |its? )/;

export function GradesScreen({ workspace, grades }: { workspace: Workspace; grades: Grades }) {
  const { file, index, table, answers } = grades;
  const [titles = [], ...rows] = table;
  const solved = answers.filter((one) => one.solved).length;
  // The table has the names of the goals in English.
  const [exercise, setExercise] = useState<ExerciseInfo>();
  useEffect(() => {
    workspace.infoOf(grades).then(
      (info) => setExercise(info.exercise),
      () => {},
    );
  }, []);
  const texts = exercise?.[language.value];
  const titleOf = (text: string) => texts?.goals[exercise!.en.goals.indexOf(text)] ?? told(text);
  const toldNote = (note: string) => told(note.replace(/(?<=^not kept: ).*/s, titleOf));
  const toldNotes = (cell: string) => cell.split(BETWEEN_NOTES).map(toldNote).join('; ');
  return (
    <main class="overview grades">
      <header class="title">
        <h1>{t('Grades')}</h1>
        <span class="place">
          {t('{solved} of {all} solved', { solved, all: answers.length })} · {file}
        </span>
        <LanguageSwitch />
      </header>
      <p class="empty">
        <Marked text={texts?.task ?? ''} />
      </p>
      <div>
        <table>
          <thead>
            <tr>
              {titles.map((text, at) => (
                <th key={at} scope="col">
                  <Marked text={titleOf(text)} />
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {answers.map(({ name, seed, steps, solved }, answer) => (
              <tr key={name}>
                <th scope="row">
                  {steps.length === 0 ? (
                    name
                  ) : (
                    <a href={toFragment({ screen: 'lab', file, index, seed, answer })}>{name}</a>
                  )}
                </th>
                <td class={solved ? 'solved' : undefined}>{solved ? `✓ ${t('yes')}` : t('no')}</td>
                {rows[answer]!.slice(2).map((cell, at) => (
                  <td key={at}>
                    <Marked text={toldNotes(cell)} />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </main>
  );
}
