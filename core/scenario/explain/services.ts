/** Explains the container of a Compose service, with what the cluster file has added to it. */

import { compact, uniqueBy } from '../../base/util/lists.ts';
import { displayPath } from '../../base/util/paths.ts';
import { MIN_SECRET_LENGTH } from '../../base/util/secret-names.ts';
import {
  containerLayers,
  serviceOn,
  type VolumePlan,
} from '../../plugin/declarations/containers.ts';
import { startSettings } from '../../plugin/declarations/programs.ts';
import { quoted } from '../../plugin/values/shell-words.ts';
import type { ClusterModel, ComposePlan, RestartPolicy } from '../cluster-model.ts';
import { imagePrograms } from '../real-members.ts';
import type { ExplainedHost } from './explanation.ts';

export function explainService(
  cluster: ClusterModel,
  host: string,
): Pick<ExplainedHost, 'service'> {
  const program = imagePrograms(cluster).find(({ command }) => serviceOn(command.image, host));
  if (!program) return {};

  const { image } = program.command;
  const compose = cluster.compose!;
  const service = serviceOn(image, host)!;
  const layers = [service, ...containerLayers(image, host)];
  const last = <K extends 'entrypoint' | 'command' | 'user'>(key: K) =>
    layers.findLast((layer) => layer[key])?.[key];
  const formatWords = (words: readonly string[] | undefined) =>
    words?.map((word) => quoted(withVariableNames(word, compose))).join(' ');

  const volumes = uniqueBy(
    layers.flatMap((layer) => layer.volumes).reverse(),
    ({ target }) => target,
  ).reverse();
  const policy = cluster.restartPolicies?.find(({ hosts }) => hosts.includes(host));
  const clients = imagePrograms(cluster).filter(
    (other) => other !== program && other.command.image.compose?.elsewhere.name === service.name,
  );

  const values = {
    program: program.name,
    image: image.reference,
    entrypoint: formatWords(last('entrypoint')),
    command: formatWords(last('command')),
    user: last('user'),
    variables: Object.keys({
      ...service.variables,
      ...startSettings(program, host, undefined).env,
    }).join(', '),
    mounts: volumes.map(describeVolume).join(', '),
    networks: Object.keys(compose.attachments[host]!.networks).join(', '),
    healthcheck: formatWords(service.healthcheck?.test),
    ports: service.ports?.join(', '),
    restart: policy && describePolicy(policy),
    states: Object.keys(program.states ?? {}).join(', '),
    workload: program.workload?.model,
    clients: clients.map(({ name }) => name).join(', '),
    'not honoured': compose.doubtfulKeys
      .flatMap(({ service: name, key, needs }) => (name === service.name && !needs ? key : []))
      .join(', '),
  };
  const settings = Object.entries(values).flatMap(([name, value]) =>
    value ? { name, value } : [],
  );
  return { service: { name: service.name, settings } };
}

/** The values of a project's variables are private. Compose may have split one into words. */
function withVariableNames(text: string, { variables }: ComposePlan): string {
  return variables
    .flatMap(({ name, value }) =>
      [value, ...value.split(/[\s'"]+/)].map((part) => ({ name, value: part })),
    )
    .filter(({ value }) => value.length >= MIN_SECRET_LENGTH)
    .toSorted((a, b) => b.value.length - a.value.length)
    .reduce((rest, { name, value }) => rest.replaceAll(value, () => `\${${name}}`), text);
}

function describeVolume({
  target,
  source,
  isReadOnly,
  isInMemory,
  inline,
  store,
}: VolumePlan): string {
  const traits = compact([
    source && `from ${displayPath(process.cwd(), source)}`,
    inline && 'inline',
    isInMemory && 'tmpfs',
    store && store.host === undefined && 'shared',
    isReadOnly && 'read-only',
  ]);
  return traits.length > 0 ? `${target} (${traits.join(', ')})` : target;
}

function describePolicy({ restart, retries }: RestartPolicy): string {
  return retries === undefined ? restart : `${restart}:${retries}`;
}
