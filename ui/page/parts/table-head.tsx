/** The row with the column titles of a table. */

import type { ComponentChildren } from 'preact';

export function TableHead({ titles }: { titles: readonly ComponentChildren[] }) {
  return (
    <thead>
      <tr>
        {titles.map((title, at) => (
          <th key={at} scope="col">
            {title}
          </th>
        ))}
      </tr>
    </thead>
  );
}
