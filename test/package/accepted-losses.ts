/** What a release had and cannot be restored. The paths are those that `surface.long.test.ts` prints. */

/** An error code is also a member of two public types. */
function errorCode(code: string): string[] {
  return [
    `code ${code}`,
    `quorate/test type QuorateError .code "${code}"`,
    `JSON of serve --control: .error .code "${code}"`,
  ];
}

function messageCodes(...codes: string[]): string[] {
  return codes.map((code) => `message code ${code}`);
}

/** By reason. */
export const ACCEPTED_LOSSES: Readonly<Record<string, readonly string[]>> = {
  'The input is no longer rejected, so nothing can raise the error.': [
    ...errorCode('command-line/lacks-conf-files'),
    ...errorCode('serve/other-version'),
    ...messageCodes('expect-within-first'),
  ],
  'The note described a simplification that is gone.': messageCodes(
    'data-written-only',
    'decommissioned-at-once',
    'no-integer-attribute',
  ),
  'The report blamed a step without evidence.': messageCodes(
    'by-step',
    'configure-restarts-nothing',
    'keys-changed',
  ),
  'Clients now decide `cluster: serving`, and report their own errors.': messageCodes(
    'hdfs-retries-may-end',
    'yarn-queues-stopped',
  ),
  'Its facts could contain a password. `alias-without-anchor` replaced it.':
    messageCodes('repeats-what-no'),
  'A message has one code, and `map-or-removed` and `setting-ignored` are released too.':
    messageCodes('map-ip', 'no-connection-request'),
  'The input has a wider type, which accepts all that it did.': [
    'quorate/plugin type RoleDefinition .ready [key] string',
    'quorate/plugin type PluginSpec .roles [key] .ready [key] string',
    'quorate/plugin value definePlugin (1) .roles [key] .ready [key] string',
    'quorate/plugin/zookeeper type ClientOptions .logger .info',
    'quorate/plugin/zookeeper type ClientOptions .logger .log',
    'quorate/plugin/zookeeper type ClientOptions .logger .thread',
  ],
  'The type is unchanged for a file with declared keys. It is `unknown` only for newer kinds of file.':
    [
      'quorate/plugin type ConfValues [key]',
      'quorate/plugin type PluginSystem .conf () [key]',
      'quorate/plugin type PluginSpec .commands [key] .main (1) .conf () [key]',
      'quorate/plugin value definePlugin (1) .commands [key] .main (1) .conf () [key]',
    ],
};
