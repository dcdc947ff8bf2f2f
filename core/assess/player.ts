/** Plays generated scenarios on one generated cluster, from memory, and keeps their files. */

import { posix } from 'node:path';
import { QuorateError } from '../errors/quorate-error.ts';
import { CLUSTER } from '../import/index.ts';
import type { RunPool } from '../pool/run-pool.ts';
import type { RunChart } from '../scenario/chart.ts';
import type { LoadedCluster } from '../scenario/cluster-loader.ts';
import { type LoadedFiles, loadScenarios } from '../scenario/load-scenarios.ts';
import type { ScenarioResult } from '../scenario/result.ts';
import { type ClusterDraft, clusterFiles } from './cluster-files.ts';
import type { ScenarioText } from './scenarios.ts';
import { clusterIn } from './target.ts';

export interface Played {
  readonly file: string;
  readonly result: ScenarioResult;
  readonly chart: RunChart | undefined;
}

export interface Playground {
  readonly pool: RunPool;
  /** The absolute path of the folder that the files would be in. It need not exist. */
  readonly root: string;
}

export class Player {
  /** Path below the root -> text. */
  readonly files: Map<string, string>;

  /** `folder`: below the root; empty for the root itself. */
  constructor(
    private readonly ground: Playground,
    readonly draft: ClusterDraft,
    private readonly folder: string,
  ) {
    const files = clusterFiles(draft, `${ground.root}/${folder}`);
    this.files = new Map([...files].map(([path, text]) => [posix.join(folder, path), text]));
  }

  async cluster(): Promise<LoadedCluster> {
    return clusterIn(await this.load(posix.join(this.folder, CLUSTER)))!;
  }

  async play({ name, text }: ScenarioText): Promise<Played> {
    const file = this.fileFor(name);
    this.files.set(file, text);
    const scenario = (await this.load(file)).scenarios[0]!;
    const options = {
      seed: scenario.seed,
      executor: 'inline',
      perThread: 1,
      windows: 'reach',
      keepTrace: false,
      keepChart: true,
    } as const;
    const { result, chart } = await this.ground.pool.run({ scenario, options });
    return { file, result, chart };
  }

  /** Host names can differ in nothing but what a file name leaves out. */
  private fileFor(name: string): string {
    const stem = posix.join(this.folder, name.toLowerCase().replace(/[^a-z\d]+/g, '-'));
    for (let number = 1; ; number++) {
      const file = `${stem}${number > 1 ? `-${number}` : ''}.yaml`;
      if (!this.files.has(file)) return file;
    }
  }

  /** @throws QuorateError assess/invalid-scenario */
  private async load(file: string): Promise<LoadedFiles> {
    const { root, pool } = this.ground;
    const loaded = await loadScenarios([file], {
      cwd: root,
      texts: this.files,
      plugins: pool.plugins,
    });
    const [problem] = loaded.problems;
    if (!problem) return loaded;
    const line = this.files.get(problem.at.file)?.split('\n')[problem.at.line - 1]?.trim();
    throw new QuorateError('assess/invalid-scenario', { file, why: problem.message }, line);
  }
}
