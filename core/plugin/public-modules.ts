/** The modules of this package that plugins import, and their files without an ending. */

export const PUBLIC_MODULES: Readonly<Record<string, string>> = {
  'quorate/plugin': 'core/plugin/index',
  'quorate/plugin/zookeeper': 'core/plugin/zookeeper',
};
