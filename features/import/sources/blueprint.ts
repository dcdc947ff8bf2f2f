/** Reads an Ambari blueprint, and the cluster template that assigns hosts to its groups. */

import { compact, unique } from '../../../core/base/util/lists.ts';
import { type Assumption, outside, stated } from '../../../core/plugin/declarations/assumption.ts';
import { DocumentNode } from '../../source-files/document.ts';
import type { ImportInput } from '../../source-files/input.ts';
import { RESTART_POLICY } from '../assumptions.ts';
import { hostsOfGroup } from '../hosts.ts';
import type { KeySetter, SourceHost, SourceReader } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { Configurations, type HostGroup } from './blueprint-files.ts';
import { assume } from './wordings.ts';

const STACK_DEFAULTS = assume('stack-defaults');
const BLUEPRINT_FILE_NAME = /\.(json|bp|blueprint)$|blueprint[^.]*$/i;
const JSON_WITH_HOST_GROUPS = /^\s*\{.*"host_groups"/s;

export const readBlueprint: SourceReader = (input, systems) => {
  const candidates = documentsWithHostGroups(input, input.candidates(BLUEPRINT_FILE_NAME));
  const [blueprint, ...otherBlueprints] = candidates.filter(hasComponents);
  if (!blueprint) return undefined;

  const jsonPaths = input.paths.filter((path) => /\.json$/i.test(path));
  const [template, ...otherTemplates] = templatesOf(
    blueprint,
    documentsWithHostGroups(input, jsonPaths),
  );
  const roots = compact([blueprint, template]);

  const groups = hostGroupsOf(blueprint, template, systems);
  const machines = new Map(groups.map((group) => [group.name, group.machines]));
  const configurations = new Configurations(input, systems, machines);
  const copies = configurations.clusterFiles(roots, groups);
  checkFields(input, roots);

  return {
    source: `the blueprint \`${input.nameOf(blueprint.file)}\``,
    documents: roots.map(({ file }) => file),
    copies,
    machines: [...machines.values()].flat(),
    software: [stackOf(blueprint)],
    isManaged: true,
    assumptions: compact<Assumption>([
      unusedDocuments('other-blueprints', otherBlueprints, input),
      unusedDocuments('other-cluster-templates', otherTemplates, input),
      unsimulatedComponents(blueprint, systems),
      configurations.templatedKeys.size > 0 && {
        ...assume('ambari-templates', { keys: [...configurations.templatedKeys] }),
        affects: { verdicts: 'defaults' },
      },
      ...roots.flatMap(remarksOn),
      isExported(blueprint)
        ? stated(STACK_DEFAULTS)
        : { ...STACK_DEFAULTS, affects: { verdicts: 'defaults' } },
    ]),
    editNew: (name) => newFileKeySetter(blueprint, name),
  };
};

function documentsWithHostGroups(input: ImportInput, paths: readonly string[]): DocumentNode[] {
  return paths
    .filter((path) => JSON_WITH_HOST_GROUPS.test(input.text(path) ?? ''))
    .flatMap((path) => DocumentNode.allIn(input, path, true));
}

function hasComponents(document: DocumentNode): boolean {
  return document.get('host_groups').items.some((group) => group.get('components').exists);
}

function hostGroupsOf(
  blueprint: DocumentNode,
  template: DocumentNode | undefined,
  systems: PluginCatalog,
): HostGroup[] {
  return blueprint.get('host_groups').items.map((group) => {
    const name = nameOf(group);
    const mapped = template?.get('host_groups').items.find((item) => nameOf(item) === name);
    const isOmittedByTemplate = template && !mapped;

    return {
      name,
      entries: [group, ...(mapped?.items ?? [])],
      machines: isOmittedByTemplate ? [] : machinesOf(group, mapped, systems),
    };
  });
}

/** Such as `HDP-2.6`. */
function stackOf(blueprint: DocumentNode): string {
  return ['stack_name', 'stack_version']
    .map((key) => blueprint.get('Blueprints', key).text)
    .join('-');
}

function unusedDocuments(
  code: 'other-blueprints' | 'other-cluster-templates',
  documents: readonly DocumentNode[],
  input: ImportInput,
): Assumption | undefined {
  if (documents.length === 0) return undefined;
  return outside(assume(code, { files: documents.map(({ file }) => input.nameOf(file)) }));
}

function unsimulatedComponents(
  blueprint: DocumentNode,
  systems: PluginCatalog,
): Assumption | undefined {
  const components = blueprint
    .get('host_groups')
    .items.flatMap((group) => group.get('components').items.map(nameOf))
    .filter((name) => systems.roleNamed(name).length === 0 && !name.endsWith('CLIENT'));
  if (components.length === 0) return undefined;

  return outside(assume('other-components', { components: unique(components) }));
}

function newFileKeySetter(blueprint: DocumentNode, name: string): KeySetter {
  return (files, key, value) => {
    const list = blueprint.get('configurations');
    if (!list.exists) return 'The blueprint has no `configurations`.';

    const item = { [name.replace(/\.xml$/, '')]: { properties: { [key]: value } } };
    files.change(blueprint.file, (text) => list.withItem(text, item));
    return undefined;
  };
}

/** Rejects the strategy `ALWAYS_APPLY`, under which Ambari overrides the blueprint's values with its own. */
function checkFields(input: ImportInput, documents: readonly DocumentNode[]): void {
  for (const strategy of documents.map((root) => root.get('config_recommendation_strategy'))) {
    if (strategy.text !== 'ALWAYS_APPLY') continue;
    input.reportUnsupported(
      'ALWAYS_APPLY',
      'lets Ambari override property values',
      strategy.at(),
      'Export the running cluster with `/api/v1/clusters/NAME?format=blueprint`, or write `NEVER_APPLY` in a copy.',
    );
  }
}

/** Whether Ambari exported the blueprint from a cluster. It then has every key, and the attributes of each file. */
function isExported(blueprint: DocumentNode): boolean {
  const files = blueprint.get('configurations').items.flatMap(({ entries }) => entries);
  return files.length > 0 && files.every(([, body]) => body.has('properties_attributes'));
}

function remarksOn(root: DocumentNode): Assumption[] {
  const isSecured = [root, root.get('Blueprints')].some(
    (parent) => parent.get('security', 'type').text === 'KERBEROS',
  );
  const restarts = root
    .get('settings')
    .items.flatMap(({ entries }) => entries.flatMap(([, list]) => list.items))
    .some((setting) => setting.get('recovery_enabled').text === 'true');

  return compact<Assumption>([
    isSecured && outside(assume('ambari-kerberos')),
    restarts && {
      ...assume('ambari-recovery'),
      affects: { verdicts: 'restarts' },
      supply: RESTART_POLICY,
    },
  ]);
}

function nameOf(value: DocumentNode): string {
  return value.get('name').text ?? '';
}

/** Finds the cluster templates with the host groups of this blueprint. Those that name it come first. */
function templatesOf(blueprint: DocumentNode, documents: readonly DocumentNode[]): DocumentNode[] {
  const names = blueprint.get('host_groups').items.map(nameOf);
  const templates = documents.filter((document) => {
    const groups = document.get('host_groups').items;
    return (
      groups.every((group) => names.includes(nameOf(group))) &&
      groups.some((group) => group.get('hosts').exists || group.get('host_count').exists)
    );
  });
  const name = blueprint.get('Blueprints', 'blueprint_name').text;
  const namingBlueprint = templates.filter((value) => value.get('blueprint').text === name);
  return [...new Set([...namingBlueprint, ...templates])];
}

function machinesOf(
  group: DocumentNode,
  mapped: DocumentNode | undefined,
  systems: PluginCatalog,
): SourceHost[] {
  const roles = group
    .get('components')
    .items.filter((component) => component.get('provision_action').text !== 'INSTALL_ONLY')
    .flatMap((component) => systems.roleNamed(nameOf(component)));
  const named = (mapped?.get('hosts').items ?? []).flatMap((host) => {
    const name = host.get('fqdn').text;
    return name ? [{ name, rack: host.get('rack_info').text, roles, isExact: true }] : [];
  });
  if (named.length > 0) return named;

  const size = mapped?.get('host_count').text ?? group.get('cardinality').text;
  return hostsOfGroup(nameOf(group), size, roles);
}
