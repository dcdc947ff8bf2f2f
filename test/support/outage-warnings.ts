/** The law that no warning predicts an outage of a service whose clients work. Clients run only if such a warning fires. */

import { unique } from '../../core/base/util/lists.ts';
import { type LoadOptions, loadScenarios } from '../../core/scenario/load-scenarios.ts';
import { ProgressBoard } from '../../core/workers/progress-board.ts';
import { runScenario } from '../../features/run/run.ts';
import {
  buildWorkloadEntries,
  clientsWorkStep,
  listServices,
} from '../../features/trials/services.ts';
import { stoppingWarnings } from '../../features/trials/user-keys.ts';

/** These can explain an outage, but predict none: each is about one address, one name or one way to start. */
const NO_PREDICTION = [
  'hadoop-common/daemon-user',
  'hadoop-common/nameservice-spelling',
  'hadoop-common/proxy-provider',
  'hadoop-common/quorum-address',
  'kerberos/kdc-host',
  'zookeeper/unknown-server',
];
const FILE = 'outage-law.yaml';

export interface Predictions {
  /** The codes of the warnings whose service does not start or serve. */
  readonly confirmed: string[];
  readonly refuted: string[];
}

/** @param cluster the value of a scenario's `cluster`. Clients run on its last host */
export async function tryPredictions(
  cluster: unknown,
  options: LoadOptions = {},
): Promise<Predictions> {
  const predictions: Predictions = { confirmed: [], refuted: [] };
  const { loaded } = await load({ cluster, timeline: [{ wait: '1s' }] }, options);
  const { registry, model } = loaded;
  for (const service of listServices(registry.plugins, model)) {
    const codes = stoppingWarnings(service.plugin, loaded)
      .map(({ code }) => code)
      .filter((code) => !NO_PREDICTION.includes(code));
    if (codes.length === 0) continue;
    const workloads = buildWorkloadEntries([service], model.hosts.at(-1)!.name);
    const timeline = [clientsWorkStep([service], '2m')];
    const works = await passes({ cluster, workloads, timeline }, options);
    predictions[works ? 'refuted' : 'confirmed'].push(...unique(codes));
  }
  return predictions;
}

async function load(content: object, options: LoadOptions) {
  const texts = new Map([...(options.texts ?? []), [FILE, JSON.stringify(content)]]);
  const { scenarios, loaded, problems } = await loadScenarios([FILE], { ...options, texts });
  if (problems.length > 0) throw new Error(problems.map(({ message }) => message).join('\n'));
  const [first] = loaded;
  return { scenario: scenarios[0]!, loaded: 'origins' in first! ? first : first!.cluster };
}

async function passes(content: object, options: LoadOptions): Promise<boolean> {
  const { scenario } = await load(content, options);
  const { result } = await runScenario(scenario, {
    seed: 1,
    executor: 'inline',
    progressMemory: ProgressBoard.forLanes(scenario.cluster.hosts.length + 1).shared,
    interrupted: () => false,
    onStep: () => {},
    onProgress: () => {},
  });
  return result.passed;
}
