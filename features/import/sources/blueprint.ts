/** Reads an Ambari blueprint, and the cluster template that assigns hosts to its groups. */

import { compact } from '../../../core/base/util/lists.ts';
import { type Assumption, outside, stated } from '../../../core/plugin/declarations/assumption.ts';
import { RESTART_POLICY } from '../assumptions.ts';
import { DocumentNode } from '../document.ts';
import { hostsOfGroup } from '../hosts.ts';
import type { ImportInput } from '../input.ts';
import {
  type ConfFile,
  confFileFromKeys,
  type KeySetter,
  type LocatedValue,
  type SourceHost,
  type SourceReader,
  withoutSharedFiles,
} from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { assume } from './wordings.ts';

const GROUP = /%HOSTGROUP::([^%]+)%/;
/** Matches a `{{…}}` placeholder, which Ambari fills in on each host. */
const TEMPLATE = /\{\{.*\}\}/;
const STACK_DEFAULTS = assume('stack-defaults');

export const readBlueprint: SourceReader = (input, systems) => {
  const documents = (paths: readonly string[]) =>
    paths
      .filter((path) => /^\s*\{.*"host_groups"/s.test(input.text(path) ?? ''))
      .flatMap((path) => DocumentNode.allIn(input, path, true));

  const hasComponents = (value: DocumentNode) =>
    value.get('host_groups').items.some((group) => group.get('components').exists);
  const [plan, ...others] = documents(
    input.candidates(/\.(json|bp|blueprint)$|blueprint[^.]*$/i),
  ).filter(hasComponents);
  if (!plan) return undefined;

  const groups = plan.get('host_groups').items;
  const [template, ...unused] = templatesOf(
    plan,
    documents(input.paths.filter((path) => /\.json$/i.test(path))),
  );

  const mapped = (group: DocumentNode) =>
    template?.get('host_groups').items.find((item) => nameOf(item) === nameOf(group));
  const machines = new Map(
    groups.map((group) => [
      nameOf(group),
      template && !mapped(group) ? [] : machinesOf(group, mapped(group), systems),
    ]),
  );
  const hostsOf = (group: string) => machines.get(group)?.map(({ name }) => name);
  // The template overrides the blueprint, and a group's settings override the cluster's.
  const common = [plan, ...(template ? [template] : [])];

  const templated = new Set<string>();
  const copiesOf = (owners: readonly DocumentNode[], hosts?: readonly string[]) =>
    filesOf(input, systems, owners, hostsOf, templated).map((copy) => ({ ...copy, hosts }));
  const shared = copiesOf(common);
  const own = groups.flatMap((group) => {
    const owners = [...common, group, ...(mapped(group)?.items ?? [])];
    return withoutSharedFiles(copiesOf(owners, hostsOf(nameOf(group))), shared);
  });

  const components = groups.flatMap((group) => group.get('components').items.map(nameOf));
  const foreign = components.filter(
    (name) => systems.roleNamed(name).length === 0 && !/CLIENT$/.test(name),
  );
  checkFields(input, common);

  const stack = ['stack_name', 'stack_version']
    .map((key) => plan.get('Blueprints', key).text)
    .join('-');

  return {
    source: `the blueprint \`${input.nameOf(plan.file)}\``,
    documents: compact([plan.file, template?.file]),
    copies: [...shared, ...own],
    machines: [...machines.values()].flat(),
    software: [stack],
    isManaged: true,
    assumptions: compact<Assumption>([
      others.length > 0 &&
        outside(
          assume('other-blueprints', { files: others.map(({ file }) => input.nameOf(file)) }),
        ),
      unused.length > 0 &&
        outside(
          assume('other-cluster-templates', {
            files: unused.map(({ file }) => input.nameOf(file)),
          }),
        ),
      foreign.length > 0 &&
        outside(assume('other-components', { components: [...new Set(foreign)] })),
      templated.size > 0 && {
        ...assume('ambari-templates', { keys: [...templated] }),
        affects: { verdicts: 'defaults' },
      },
      ...common.flatMap(remarksOn),
      isExported(plan)
        ? stated(STACK_DEFAULTS)
        : { ...STACK_DEFAULTS, affects: { verdicts: 'defaults' } },
    ]),
    editNew: (name) => (files, key, value) => {
      const item = { [name.replace(/\.xml$/, '')]: { properties: { [key]: value } } };
      const list = plan.get('configurations');
      if (!list.exists) return 'The blueprint has no `configurations`.';
      return void files.change(plan.file, (text) => list.withItem(text, item));
    },
  };
};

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
function isExported(plan: DocumentNode): boolean {
  const files = plan.get('configurations').items.flatMap(({ entries }) => entries);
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
function templatesOf(plan: DocumentNode, documents: readonly DocumentNode[]): DocumentNode[] {
  const names = plan.get('host_groups').items.map(nameOf);
  const fitting = documents.filter((document) => {
    const groups = document.get('host_groups').items;
    return (
      groups.every((group) => names.includes(nameOf(group))) &&
      groups.some((group) => group.get('hosts').exists || group.get('host_count').exists)
    );
  });
  const name = plan.get('Blueprints', 'blueprint_name').text;
  const naming = fitting.filter((value) => value.get('blueprint').text === name);
  return [...new Set([...naming, ...fitting])];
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

/**
 * Builds files from the `configurations` of `owners`, where later owners override earlier ones. A key with a `{{…}}`
 * placeholder is dropped, so its default applies. If the key is simulated, it is also added to `templated`.
 */
function filesOf(
  input: ImportInput,
  systems: PluginCatalog,
  owners: readonly DocumentNode[],
  hostsOf: (group: string) => readonly string[] | undefined,
  templated: Set<string>,
): ConfFile[] {
  const types = owners
    .flatMap((owner) => owner.get('configurations').items)
    .flatMap(({ entries }) => entries);

  return [...systems.files.keys()]
    .filter((name) => systems.hasKeys(name))
    .flatMap((name) => {
      const maps = types
        .filter(([type]) => type === name || `${type}.xml` === name)
        .map(([, body]) => (body.get('properties').isMap ? body.get('properties') : body));
      if (maps.length === 0) return [];

      const keys = new Map<string, LocatedValue>();
      for (const [key, value] of maps.flatMap(({ entries }) => entries)) {
        if (value.text === undefined) continue;
        if (TEMPLATE.test(value.text)) {
          if (systems.isSimulated(name, key)) templated.add(key);
          keys.delete(key);
          continue;
        }

        const unknown = (group: string) =>
          input.report('import/unknown-group', { group }, value.at());
        keys.set(key, {
          value: withHosts(value.text, (group) => hostsOf(group) ?? unknown(group) ?? []),
          at: () => value.at(),
        });
      }

      const edit: KeySetter = (files, key, value) => {
        const map = maps.findLast((candidate) => candidate.get(key).exists) ?? maps[0]!;
        return void files.change(map.file, (text) => map.withEntry(text, [key], value));
      };

      return [confFileFromKeys(systems, name, keys, edit)];
    });
}

/** Replaces each `%HOSTGROUP::…%` by the hosts of that group. In a URL, semicolons separate them. */
function withHosts(value: string, hostsOf: (group: string) => readonly string[]): string {
  const separator = /^\w+:\/\/[^,]*$/.test(value) ? ';' : ',';
  const filled = value.replace(
    new RegExp(`${GROUP.source}(:\\d+)?`, 'g'),
    (_all, group: string, port = '') =>
      hostsOf(group)
        .map((host) => host + port)
        .join(separator),
  );
  // Remove the empty list items that groups without hosts leave behind.
  return filled === value ? value : filled.replace(/(?<=^|[,;]|:\/\/)[,;]|[,;](?=$|\/)/g, '');
}
