/** Small clusters of YARN for tests, and the steps that they share. */

import { play } from '../../support/play.ts';

export type Step = Readonly<Record<string, unknown>>;
export type Conf = Readonly<Record<string, unknown>>;

const JARS = '$HADOOP_HOME/share/hadoop/mapreduce';
export const ETC = '/root/hadoop-3.3.6/etc/hadoop';
export const PI = `yarn jar ${JARS}/hadoop-mapreduce-examples-3.3.6.jar pi`;
export const SLEEP = `yarn jar ${JARS}/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar sleep`;

/** Plays steps on a cluster of `clusters/yarn-ha`; with two ResourceManagers, `old` is active. Returns the names of its notes. */
export async function notesOf(
  cluster: 'cluster' | 'yarn-only' | 'one-host',
  conf: Conf,
  timeline: readonly Step[],
  more: Step = {},
): Promise<readonly string[]> {
  const names = { let: { old: 'active ResourceManager', new: 'standby ResourceManager' } };
  const played = await play(
    {
      cluster: { extends: `clusters/yarn-ha/${cluster}.yaml`, conf },
      ...(cluster !== 'one-host' && names),
      ...more,
      timeline,
    },
    { executor: 'inline' },
  );
  played.expectPassed();
  return (played.result.caveats ?? []).map(({ name }) => name);
}

const properties = (keys: Conf): string =>
  Object.entries(keys)
    .map(([name, value]) => `<property><name>${name}</name><value>${value}</value></property>`)
    .join('');

/** A command that adds keys to a file. */
export const setKeys = (file: string, keys: Conf): string =>
  `sed -i 's#</configuration>#${properties(keys)}&#' ${file.startsWith('/') ? file : `${ETC}/${file}`}`;

export const says = (...contains: string[]): Step => ({ output: { contains } });

export async function check(...situation: Parameters<typeof notesOf>): Promise<void> {
  await notesOf(...situation);
}
