/** A folder with OLD in `old/` and NEW in `new/`, and `quorate rehearse` in it. */

import type { Rehearsal } from '../../../features/rehearse/rehearsal.ts';
import { project } from '../assess/project.ts';

type Files = Parameters<typeof project>[0];

export function change(old: Files, changed: Files = {}, others: Files = {}) {
  const below = (folder: string, files: Files) =>
    Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));
  const here = project({
    ...below('old', old),
    ...below('new', { ...old, ...changed }),
    ...others,
  });
  const rehearse = async (...flags: string[]) => {
    const { code, stdout, stderr } = await here.run(
      'rehearse',
      ...flags,
      '-j',
      '1',
      '--reporter',
      'json',
    );
    if (stdout === '') throw new Error(stderr);
    return { code, ...(JSON.parse(stdout) as Rehearsal) };
  };
  return { ...here, rehearse };
}

export function titlesOf({ steps }: Pick<Rehearsal, 'steps'>): string[] {
  return steps.map(({ title }) => title);
}
