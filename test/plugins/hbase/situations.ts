/** Scenarios of HBase for tests, on the cluster of the examples. */

import { fileURLToPath } from 'node:url';
import type { ScenarioResult } from '../../../core/result/result.ts';
import hbaseTest from '../../fixtures/plugins/hbase-test.ts';
import hdfsTest from '../../fixtures/plugins/hdfs-test.ts';
import { play } from '../../support/play.ts';

const CLUSTER = fileURLToPath(new URL('../../../clusters/hbase/cluster.yaml', import.meta.url));

export type Step = Readonly<Record<string, unknown>>;

export interface Situation {
  readonly workloads?: Readonly<Record<string, Step>>;
  readonly eventually?: readonly Step[];
  readonly timeline: readonly Step[];
}

/** The plugins are given as objects: as files, they and their imports would be compiled for each run. */
export async function resultOf(situation: Situation, seed = 1): Promise<ScenarioResult> {
  const plugins = [hbaseTest, hdfsTest];
  return (await play({ cluster: CLUSTER, ...situation }, { plugins, seed })).result;
}

export const on = (host: string, run: string, more: Step = {}): Step => ({ host, run, ...more });

/** Types `hbase-try` on m3. */
export const attempt = (line: string, answer?: string): Step =>
  on('m3', `hbase-try ${line}`, answer === undefined ? {} : { expect: answer });

export const refused = (line: string, why: string): Step =>
  on('m3', `hbase-try ${line}`, { exit: 1, expect: { stderr: { contains: why } } });

/** Types a line into `hbase shell -n` on m2, and looks for texts in its output. */
export const shell = (line: string, ...contains: string[]): Step =>
  on('m2', 'hbase shell -n', {
    stdin: `${line}\n`,
    ...(contains.length > 0 && { expect: { output: { contains } } }),
  });

export const fails = (line: string, why: string): Step => ({ ...shell(line, why), exit: 1 });

export async function check(timeline: readonly Step[], more: Step = {}): Promise<void> {
  (await play({ cluster: CLUSTER, ...more, timeline }, { executor: 'inline' })).expectPassed();
}
