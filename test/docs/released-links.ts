/**
 * The links to the manual that any release prints in a message, a page, a template or a schema.
 * Users have them in stored reports and files, so never remove one.
 */

export const RELEASED_LINKS: readonly string[] = [
  'docs/cheat-sheet.md#decommissioning',
  'docs/command-line.md',
  'docs/examples.md',
  'docs/language.md',
  'docs/node.md',
  'docs/partitions.md',
  'docs/plugin-api.md',
  'docs/real.md',
  'docs/reference/command-line.md',
  'docs/reference/compatibility.md',
  'docs/reference/disks.md',
  'docs/reference/histories.md#history-files',
  'docs/reference/histories.md#sets-and-lists',
  'docs/reference/images.md',
  'docs/reference/language.md',
  'docs/reference/plugin-api.md',
  'docs/reference/reporters.md#junit',
  'docs/reference/services.md',
  'docs/reference/services.md#stalls',
  'docs/reference/watch.md',
  'docs/services.md',
  'docs/testing.md#the-projects-settings',
  'docs/your-cluster.md#limits-and-accepted-risks',
  'docs/your-cluster.md#the-scope',
];
