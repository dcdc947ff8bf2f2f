/**
 * Finds the objects and files that belong to the daemons: their containers, and what these mount, name or are selected
 * by.
 *
 * A change outside this scope, such as to an unrelated container, is not reported as a risk (see differences.ts). The
 * scope starts with the "members", which run daemons, and grows by whole objects or files ("units"). In a Compose path
 * such as `['services', 'zk1', 'volumes']`, index 2 is the service's field.
 */

import { posix } from 'node:path';
import { groupBy } from '../../core/base/util/lists.ts';
import { isManifestPath, objectOf, ownerOf, type SourceValue } from './source-values.ts';
import type { RolloutClusters } from './subject.ts';

type Values = readonly SourceValue[];
type Place = Pick<SourceValue, 'file' | 'path' | 'conf'>;

/** The Kubernetes kinds that can be proved unrelated to the daemons. Any other kind may affect them. */
const KINDS = {
  monitoring: /^(ServiceMonitor|PodMonitor|PrometheusRule)\//,
  selecting: /^(Service|PodDisruptionBudget|NetworkPolicy)\//,
  workload: /^(Deployment|StatefulSet|DaemonSet|Pod)\//,
  passive: /^(ConfigMap|Secret|PersistentVolumeClaim|ServiceAccount|Ingress)\//,
};
const NAME_FIELDS = ['hostname', 'container_name', 'aliases', 'ipv4_address'];
const SHARING_FIELDS = ['volumes_from', 'network_mode', 'pid', 'privileged', 'extends'];
const PATH_FIELDS = /^(volumes|source|device|env_file|file|path|build|context|dockerfile)$/;
const LABEL_SELECTOR = /^spec (selector|podSelector)( matchLabels)?$/;
const LIST_INDEX = /^\d+$/;
/** Compose, Kustomize and Helm read these by themselves. */
const IMPLICIT_FILE = /^(\.env|(kustomization|values)\.ya?ml)$/;
/** Project files that sit next to the configuration, and that no daemon reads by default. */
const PROJECT_FILE = /\.(ya?ml|txt)$|^(quorate\.config\.|package(-lock)?\.json$|Makefile$)/;
const TOOL_IMAGE = /exporter|navigator|-ui\b/;

export class DaemonScope {
  /** The Compose services or the workloads that run daemons. */
  private readonly members: readonly string[];
  /** The values of both sides that belong to the daemons. */
  private readonly valuesInScope: SourceValue[] = [];
  private readonly units = new Set<string>();

  constructor(private readonly subject: RolloutClusters) {
    const { old, next } = subject.sourceChanges;
    this.members = [...subject.pods.values()].map(({ workload: { kind, name } }) =>
      kind === 'service' ? `services.${name}` : `${kind}/${name}`,
    );

    let unitsOutside = groupBy([...old, ...next], unitOf);
    // Iterate to a fixed point, since an object in scope can refer to others, as a volume refers to a claim.
    for (let previousSize = -1; previousSize < this.units.size;) {
      previousSize = this.units.size;
      const words = wordsOf(this.valuesInScope);
      for (const unitValues of unitsOutside.filter((values) => this.belongs(values, words))) {
        this.units.add(unitOf(unitValues[0]!));
        this.valuesInScope.push(...unitValues);
      }
      unitsOutside = unitsOutside.filter(([first]) => !this.has(first!));
    }
  }

  has(place: Place): boolean {
    return this.units.has(unitOf(place));
  }

  isMember({ path }: Place): boolean {
    return this.members.includes(objectOf(path) ?? '');
  }

  /** Whether one of these values has the name or the address of a container of the daemons. */
  isNamedBy(values: Values): boolean {
    const members = this.valuesInScope.filter((value) => this.isMember(value));
    return isNamed(namesOf(members), wordsOf(values));
  }

  /**
   * Whether the unit with these values belongs to the daemons. Apart from monitoring objects, any object that the
   * scope mentions by name does. Otherwise, another container belongs if it runs the same software, or shares a
   * resource or a selector with the daemons. A Kubernetes kind that `KINDS` does not list always belongs.
   * @param words the words in the values that are already known to belong to the daemons
   */
  private belongs(unitValues: Values, words: ReadonlySet<string>): boolean {
    const firstValue = unitValues[0]!;
    const object = objectOf(firstValue.path);
    if (this.isMember(firstValue) || this.isOnHosts(unitValues)) return true;
    if (object === undefined) return this.isFileOfDaemons(firstValue, words);
    if (KINDS.monitoring.test(object)) return false;
    if (isNamed(namesOf(unitValues), words) || object === 'networks.default') return true;
    if (firstValue.path[0] === 'services')
      return this.runsProduct(unitValues) || this.sharesResource(unitValues);
    if (KINDS.selecting.test(object)) return this.selectsDaemons(unitValues);
    if (KINDS.workload.test(object))
      return (
        this.runsProduct(unitValues) ||
        this.sharesResource(unitValues) ||
        this.isSelectedWithDaemons(unitValues)
      );
    return isManifestPath(firstValue.path) && (!KINDS.passive.test(object) || this.isClaim(object));
  }

  private isOnHosts(unitValues: Values): boolean {
    const { old, next = old } = this.subject;
    const hosts = [...old.cluster.model.hosts, ...next.cluster.model.hosts];
    return unitValues.some(
      ({ conf }) => conf !== undefined && hosts.some((host) => host.conf[conf]),
    );
  }

  private isFileOfDaemons({ file, conf }: Place, words: ReadonlySet<string>): boolean {
    const name = posix.basename(file);
    const isCompose = this.valuesInScope.some((value) => value.path[0] === 'services');
    if (IMPLICIT_FILE.test(name) || words.has(name.toLowerCase())) return true;
    if (isCompose)
      return this.valuesInScope.some((value) => value.file === file || mountsFile(value, file));
    const isBeside = this.valuesInScope.some(
      (value) => value.conf !== undefined && posix.dirname(value.file) === posix.dirname(file),
    );
    // Without `conf`, it is a field of a cluster file or of an export.
    return isBeside && conf !== undefined && !PROJECT_FILE.test(conf);
  }

  /** An image of the cluster's own software may run a daemon that is not simulated, or an administrator's job. */
  private runsProduct(unitValues: Values): boolean {
    const images = unitValues.filter(
      ({ name, value }) => name === 'image' && !TOOL_IMAGE.test(value),
    );
    return this.subject.old.cluster.registry.plugins.some(
      ({ releases }) =>
        releases && images.some(({ value }) => value.includes(releases.product.name)),
    );
  }

  /** Whether a container has one of `SHARING_FIELDS`, or a claim, mount or published port that overlaps the scope's. */
  private sharesResource(unitValues: Values): boolean {
    const daemonResources = resourcesOf(this.valuesInScope);
    return (
      unitValues.some(({ path }) => SHARING_FIELDS.includes(path[2] ?? '')) ||
      unitValues.some(({ name, value }) => name === 'claimName' && this.isClaim(value)) ||
      resourcesOf(unitValues).some((resource) =>
        daemonResources.some((other) => resource.startsWith(other) || other.startsWith(resource)),
      )
    );
  }

  /** Whether this may be a member's volume claim. A StatefulSet `zk` finds its claims by names such as `data-zk-0`. */
  private isClaim(name: string): boolean {
    return this.members.some((member) => name.includes(`-${member.split('/')[1]}-`));
  }

  private selectsDaemons(unitValues: Values): boolean {
    const members = this.valuesInScope.filter((value) => this.isMember(value));
    const { old, next } = this.subject.sourceChanges;
    const sides = [old, next].map((side) => unitValues.filter((value) => side.includes(value)));
    return sides.some((side) => side.length > 0 && selects(side, members));
  }

  /**
   * Whether a selector for the daemons also matches this pod, which then gets some of their requests or counts as one
   * of them.
   */
  private isSelectedWithDaemons(unitValues: Values): boolean {
    const selectors = this.valuesInScope.filter(({ path }) => KINDS.selecting.test(path[0] ?? ''));
    return groupBy(selectors, unitOf).some((object) => selects(object, unitValues));
  }
}

/**
 * Identifies the unit that is in or out of scope as a whole: an object, a file, or a file embedded in a cluster file.
 */
function unitOf({ file, path, conf }: Place): string {
  return objectOf(path) ?? `${file} ${conf}`;
}

/** The lower-case words by which these values may refer to other objects. `zk.default.svc` also gives `zk`. */
function wordsOf(values: Values): Set<string> {
  const text = values.map(({ path, value }) => [...path.slice(2), value].join(' ')).join(' ');
  const words = text.toLowerCase().match(/[\w.-]+/g) ?? [];
  return new Set(words.flatMap((word) => [word, word.split('.')[0]!]));
}

/** The names and addresses of the objects that have these values. */
function namesOf(values: Values): string[] {
  return values.flatMap(({ name, value, path }) =>
    NAME_FIELDS.includes(name) ? value.split(' ') : (ownerOf(path) ?? path[1] ?? []),
  );
}

function isNamed(names: readonly string[], words: ReadonlySet<string>): boolean {
  return names.some((name) => words.has(name.toLowerCase()));
}

/** Whether the value names the file or a directory above it, as a mount or as the context of a build. */
function mountsFile({ name, value, file: declaringFile }: SourceValue, file: string): boolean {
  if (!PATH_FIELDS.test(name) && !LIST_INDEX.test(name)) return false;
  return value.split(' ').some((mount) => {
    const source = mount.split(':')[0]!.replace('$PWD', '.');
    // `/in/` is an arbitrary root, which keeps the working directory out of the comparison.
    const pathFromSource = posix.relative(
      posix.resolve('/in/', posix.dirname(declaringFile), source),
      posix.resolve('/in/', file),
    );
    return source !== '' && !pathFromSource.startsWith('..');
  });
}

/**
 * The sources of mounts and the published ports, each as a path that ends with a slash.
 *
 * `./data:/var/lib` gives `/data/`, and `2181:2181` gives `port 2181/`. The slash lets a prefix test find nested
 * directories without confusing `/data` with `/data2`.
 */
function resourcesOf(values: Values): string[] {
  return values.flatMap(({ path, name, value }) => {
    const isMount = path[2] === 'volumes' && (path.length <= 4 || name === 'source');
    const words = value.split(' ').map((word) => word.split(':'));
    if (path[0] === 'services' && name === 'ports')
      return words.flatMap((parts) => (parts.length > 1 ? `port ${parts.at(-2)}/` : []));
    if (!isMount && name !== 'claimName' && path.at(-2) !== 'hostPath') return [];
    return words.map(([source]) => posix.join('/', source!, '/'));
  });
}

/** Whether the object may select one of the pods. Without labels to match, as with expressions, it may select all. */
function selects(object: Values, pods: Values): boolean {
  const requiredLabels = object.filter(({ path }) =>
    LABEL_SELECTOR.test(path.slice(1, -1).join(' ')),
  );
  const labels = pods.filter(({ path }) => path.at(-2) === 'labels');
  return requiredLabels.every(
    ({ name, value }) =>
      name === 'matchLabels' ||
      labels.some((label) => label.name === name && label.value === value),
  );
}
