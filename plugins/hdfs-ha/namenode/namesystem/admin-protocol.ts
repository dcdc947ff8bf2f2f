/** Administration methods of `ClientProtocol`, used by `dfsadmin`. */

import { msg } from '../../../../core/plugin/internal.ts';
import { ioError, JavaException } from '../../../../core/stdlib/java/index.ts';
import type { ClientMethods, Namesystem } from './namesystem.ts';
import { checkSuperuser } from './permission-checker.ts';

const LOGGER = 'namenode.NameNode';
const AUTHORIZATION = 'org.apache.hadoop.security.authorize.AuthorizationException';

export function createAdminHandlers(ns: Namesystem) {
  return {
    async setBalancerBandwidth({ bytesPerSecond }, call) {
      ns.checkOperation('WRITE');
      checkSuperuser(ns, call);
      for (const node of ns.blocks.datanodes.all) node.balancerBandwidth = bytesPerSecond;
      return null;
    },
    async setSafeMode({ action, isChecked }, call) {
      if (action !== 'SAFEMODE_GET') checkSuperuser(ns, call);
      if (isChecked) ns.checkOperation('READ');
      const force = action === 'SAFEMODE_FORCE_EXIT';
      if (action === 'SAFEMODE_ENTER') await enterSafeMode(ns);
      else if (action !== 'SAFEMODE_GET') await ns.locked(() => ns.safeMode.leave({ force }));
      return ns.inSafeMode;
    },
    async saveNamespace({ timeWindow, txGap }, call) {
      checkSuperuser(ns, call);
      if (!ns.inSafeMode) {
        throw ioError('Safe mode should be turned ON in order to create namespace image.');
      }
      const saved = await ns.context.saveNamespace(timeWindow * 1_000, txGap);
      if (saved) ns.log.info('namenode.FSNamesystem', 'New namespace image has been created');
      return saved;
    },
    async rollEdits(_, call) {
      ns.checkOperation('JOURNAL');
      checkSuperuser(ns, call);
      ns.checkSafeMode('Log not rolled');
      return ns.context.rollEditLog();
    },
    async restoreFailedStorage({ arg }, call) {
      checkSuperuser(ns, call);
      return ns.context.restoreFailedStorage(arg === 'check' ? undefined : arg === 'true');
    },
    async refreshNodes(_, call) {
      checkSuperuser(ns, call);
      await ns.locked(() => ns.blocks.admin.refresh());
      return null;
    },
    async finalizeUpgrade(_, call) {
      // It ends an upgrade that began with `-upgrade`, which is not modelled, and no rolling upgrade.
      checkSuperuser(ns, call);
      return null;
    },
    async getGroupsForUser({ user }) {
      return ns.context.groupsOf(user);
    },
    async refreshUserToGroupsMappings(_, { user }) {
      ns.log.info(LOGGER, `Refreshing all user-to-groups mappings. Requested by user: ${user}`);
      ns.context.forgetGroups();
      return null;
    },
    async refreshSuperUserGroupsConfiguration() {
      ns.log.info(LOGGER, 'Refreshing SuperUser proxy group mapping list ');
      const what = msg`[no-proxy-users] no user acts on behalf of another`;
      ns.sys.caveat({ notModelled: 'hadoop.proxyuser.*', what, isMinor: true });
      return null;
    },
    async refreshServiceAcl() {
      if (!ns.settings.authorizesServices) {
        throw new JavaException(AUTHORIZATION, 'Service Level Authorization not enabled!');
      }
      const what = msg`[calls-not-checked] calls are not checked against hadoop-policy.xml`;
      ns.sys.caveat({ notModelled: '-refreshServiceAcl', what });
      return null;
    },
    async metaSave(_, call) {
      ns.checkOperation('READ');
      checkSuperuser(ns, call);
      ns.sys.caveat({
        notModelled: 'hdfs dfsadmin -metasave',
        what: msg`[no-file-written] no file is written`,
        isMinor: true,
      });
      return null;
    },
    async reportBadBlocks({ blocks }, call) {
      ns.checkOperation('WRITE');
      await ns.locked(() => {
        for (const { block, locations } of blocks) {
          for (const node of locations) ns.blocks.reportBad(block, node.uuid, call.address);
        }
      });
      return null;
    },
  } satisfies ClientMethods;
}

/** Enters safe mode and syncs the pending edits, since no later edit would trigger a sync. */
async function enterSafeMode(ns: Namesystem): Promise<void> {
  await ns.locked(() => ns.safeMode.enter(false));
  if (ns.context.state() === 'active') await ns.context.editLog().logSync();
}
