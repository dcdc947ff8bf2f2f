/** Loads clusters from texts, for tests of who runs what. */

import { type LoadOptions, loadScenarios } from '../../../../core/scenario/load-scenarios.ts';

export async function load(
  text: string,
  others: Record<string, string> = {},
  options: LoadOptions = {},
) {
  const texts = new Map(Object.entries({ 'c.yaml': text, ...others }));
  const all = await loadScenarios(['c.yaml'], { ...options, texts });
  const hosts = (all.clusters[0] ?? all.scenarios[0]?.cluster)?.hosts ?? [];
  return {
    ...all,
    hosts,
    told: [...all.problems, ...all.warnings].map(({ code, message }) => `${code}: ${message}`),
    hostsOf: (role: string) =>
      hosts.flatMap(({ name, roles }) => (roles.includes(role) ? name : [])),
    file: (name: string, host = hosts[0]?.name) =>
      hosts.find((plan) => plan.name === host)!.conf[name]!,
  };
}

export const byRoles = (...hosts: string[]) =>
  `hosts:\n${hosts.map((roles, at) => `  h${at + 1}: { roles: [${roles}] }\n`).join('')}`;
