/** Finds the services that a Compose project starts, with their names and daemons. */

import { compact } from '../../../core/base/util/lists.ts';
import { outside } from '../../../core/plugin/declarations/assumption.ts';
import type { PluginCatalog } from '../systems.ts';
import { ComposeContainer } from './compose-container.ts';
import type { ComposeField, ComposeModel } from './compose-model.ts';
import { detectContainerDaemons } from './container.ts';
import { assume } from './wordings.ts';

/** Variables for accounts, passwords, memory and the time zone, none of which is simulated. */
const HARMLESS_VARIABLE = /(^|_)(TZ|UID|GID|USER|PASSWORD|SECRET|HEAP\w*|MEMORY|REGISTRY)$/;

const DOES_NOTHING = /^(\/usr)?(\/bin\/)?true$/;

export interface Service {
  readonly name: string;
  readonly field: ComposeField;
  readonly container: ComposeContainer;
  readonly daemons: ReturnType<typeof detectContainerDaemons>;
  /** True if the service uses a variable without a value that may change its daemon. */
  readonly usesUnset: boolean;
}

/** Returns the services that `COMPOSE_PROFILES` enables, or all services if those include no daemon. */
export function startedServices(model: ComposeModel, systems: PluginCatalog) {
  const read = ([name, field]: [string, ComposeField]): Service => {
    // Reading a field adds to `model.unset`. Empty the set meanwhile, to see which variables this service lacks.
    const earlier = [...model.unset];
    model.unset.clear();

    const container = new ComposeContainer(model, systems, field, namesOf(model, name));
    const usesUnset = [...model.unset].some((variable) => !HARMLESS_VARIABLE.test(variable));
    for (const variable of earlier) model.unset.add(variable);

    const daemons = detectContainerDaemons(container.spec, systems);
    return { name, field, container, daemons, usesUnset };
  };
  const readAll = (entries: [string, ComposeField][]) =>
    model.input.onlyStarted ? withIdleVolumeHolders(entries.map(read)) : entries.map(read);

  const isActive = ([, field]: [string, ComposeField]) => isInProfiles(model, field);

  const defined = [...model.services].filter(([, field]) => field.isMap);
  const started = readAll(defined.filter(isActive));
  const inactive = defined.filter((service) => !isActive(service));
  if (inactive.length === 0) return { started, remarks: [] };

  const services = inactive.map(([name]) => name);
  if (started.some(hasDaemon))
    return { started, remarks: [outside(assume('inactive-services', { services }))] };

  const allProfiles = { ...assume('all-profiles'), supply: '`COMPOSE_PROFILES` in `.env`' };
  return { started: readAll(defined), remarks: [allProfiles] };
}

/** A container that exits at once only holds volumes for the others. If all do, their images' daemons are assumed. */
function withIdleVolumeHolders(services: Service[]): Service[] {
  const exitsAtOnce = ({ container: { spec } }: Service) =>
    spec.replacesEntrypoint && DOES_NOTHING.test(spec.command.join(' '));
  if (services.filter(hasDaemon).every(exitsAtOnce)) return services;

  return services.map((service) =>
    exitsAtOnce(service) ? { ...service, daemons: { roles: [], isExact: true } } : service,
  );
}

export function isInProfiles({ profiles }: ComposeModel, service: ComposeField): boolean {
  const { texts } = service.get('profiles');
  const isNamed = (profile: string) => profile === '*' || texts.includes(profile);
  return texts.length === 0 || profiles.some(isNamed);
}

export function hasDaemon({ daemons: { roles, likely = [] }, container }: Service): boolean {
  return roles.length + likely.length + container.spec.mounted.length > 0;
}

export function namesOf(model: ComposeModel, name: string): string[] {
  const service = model.services.get(name)!;
  const [host, domain, container] = ['hostname', 'domainname', 'container_name'].map(
    (key) => service.get(key).text,
  );
  const aliases = service
    .get('networks')
    .entries.flatMap(([, network]) => network.get('aliases').texts);
  const linked = [...model.services.values()]
    .flatMap((other) => [...other.get('links').texts, ...other.get('external_links').texts])
    .map((link) => link.split(':'))
    .flatMap(([target, alias]) => (target === name || target === container ? (alias ?? []) : []));
  const fullName = host && domain && `${host}.${domain}`;
  return [...new Set(compact([name, host, fullName, container, ...aliases, ...linked]))];
}

export function isGlobal(field: ComposeField): boolean {
  return field.get('deploy', 'mode').text === 'global';
}

export function networkMode(field: ComposeField): ComposeField {
  return field.get(field.get('net').exists ? 'net' : 'network_mode');
}

/** Returns the service or container whose network namespace this service uses. */
export function namespaceOwner(field: ComposeField): string | undefined {
  return /^(?:service|container):(.*)/.exec(networkMode(field).text ?? '')?.[1];
}
