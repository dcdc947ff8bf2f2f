/** The points of all answers to an exercise. A name opens the cluster as that answer leaves it. */

import type { Grades } from '../../../core/report/web/embedded.ts';
import { toFragment } from '../address.ts';

export function GradesScreen({ title, grades }: { title: string; grades: Grades }) {
  const { file, index, table, answers } = grades;
  const [titles = [], ...rows] = table;
  const solved = answers.filter((one) => one.solved).length;
  return (
    <main class="overview grades">
      <header class="title">
        <h1>{title}</h1>
        <span class="place">
          {solved} of {answers.length} solved
        </span>
      </header>
      <table>
        <thead>
          <tr>
            {titles.map((text) => (
              <th key={text}>{text}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {answers.map(({ name, seed, steps, solved }, answer) => (
            <tr key={name}>
              <th>
                {steps.length === 0 ? (
                  name
                ) : (
                  <a href={toFragment({ screen: 'lab', file, index, seed, answer })}>{name}</a>
                )}
              </th>
              <td>{solved ? '✓ yes' : 'no'}</td>
              {rows[answer]!.slice(2).map((cell, at) => (
                <td key={titles[at + 2]}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </main>
  );
}
