/** The labs of the course as lessons. `lesson.long.test.ts` types the one on HDFS in a browser. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openEngine } from '../../../ui/engine/engine.ts';
import { LabClient } from '../reader.ts';

test.each(['zk-ensemble', 'yarn-ha', 'hbase'])(
  'typing the lines of the lab in %s completes its sections in order',
  async (folder) => {
    const names = ['lab', 'cluster'].map((name) => `clusters/${folder}/${name}.yaml`);
    const all = [...names, 'clusters/ha-hdfs/cluster.yaml'];
    const files = Object.fromEntries(all.map((name) => [name, readFileSync(name, 'utf8')]));
    const engine = openEngine();
    const { scenarios } = await engine.open(files, {}, names.slice(0, 1));
    const { index, lessonStart } = scenarios[0]!;
    const reader = await LabClient.at(engine, { scenario: index, at: { stepPath: lessonStart! } });
    for (const [at, { en, zh, lines }] of reader.sections.entries()) {
      expect([zh.name, zh.text]).toEqual(Array(2).fill(expect.stringMatching(/\p{Script=Han}/u)));
      expect(reader.sections[at]!.isDone, en.name).toBe(false);
      for (const number of lines.keys()) {
        const line = () => reader.sections[at]!.lines[number]!;
        if (!line().isDone) await reader.follow(line());
        expect(line(), reader.screen(line().host ?? 'm1').slice(-500)).toMatchObject({
          isDone: true,
        });
      }
      expect(reader.sections[at], en.name).toMatchObject({ isDone: true, tasks: [] });
    }
    await reader.lab.close();
  },
);
