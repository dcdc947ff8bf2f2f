// The view `redundancy` of a real NameNode, which a standby has too.
package quorate;

import java.lang.reflect.Method;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hdfs.protocol.HdfsConstants.DatanodeReportType;
import org.apache.hadoop.hdfs.server.blockmanagement.BlockInfo;
import org.apache.hadoop.hdfs.server.blockmanagement.BlockManager;
import org.apache.hadoop.hdfs.server.blockmanagement.DatanodeDescriptor;
import org.apache.hadoop.hdfs.server.blockmanagement.DatanodeStorageInfo;
import org.apache.hadoop.hdfs.server.namenode.FSNamesystem;

final class Redundancy {
  static Map<String, Object> view() throws ReflectiveOperationException {
    // The block manager has this thread in every HA state.
    Thread reports = Inside.thread("BlockReportProcessingThread");
    if (reports == null) return null;
    BlockManager blocks = (BlockManager) Inside.field(reports, "this$0");
    FSNamesystem namesystem = (FSNamesystem) Inside.field(blocks, "namesystem");
    namesystem.readLock();
    try {
      List<String> reported = new ArrayList<>();
      int inService = 0;
      for (DatanodeDescriptor node : blocks.getDatanodeManager().getDatanodeListForReport(DatanodeReportType.LIVE)) {
        if (hasReported(node)) reported.add(node.getIpAddr());
        if (node.isInService()) inService++;
      }
      Map<String, Object> view = new HashMap<>(
          Map.of("isInSafeMode", namesystem.isInSafeMode(), "reported", reported, "lacksReplicas", lacksReplicas(blocks, inService)));
      Configuration conf = (Configuration) Inside.field(namesystem.getFSImage(), "conf");
      for (URI uri : FSNamesystem.getSharedEditsDirs(conf)) view.put("sharedEdits", uri.toString());
      if (blocks.isPopulatingReplQueues()) {
        SpareReplicas spares = new SpareReplicas(namesystem, inService);
        spares.neededNode().ifPresent(address -> view.put("neededNode", address));
        spares.exposedFile().ifPresent(path -> view.put("exposedFile", path));
        view.put("singleCopies", spares.singleCopies());
      }
      return view;
    } finally {
      namesystem.readUnlock();
    }
  }

  private static boolean hasReported(DatanodeDescriptor node) {
    DatanodeStorageInfo[] storages = node.getStorageInfos();
    for (DatanodeStorageInfo storage : storages) {
      if ((Integer) Inside.field(storage, "blockReportCount") == 0) return false;
    }
    return storages.length > 0;
  }

  /** Reads the queues, because the public counters are up to one redundancy interval old. */
  private static boolean lacksReplicas(BlockManager blocks, int inService) throws ReflectiveOperationException {
    Object pending = Inside.field(blocks, "pendingReconstruction");
    Method size = pending.getClass().getDeclaredMethod("size");
    size.setAccessible(true);
    if ((Integer) size.invoke(pending) > 0) return true;
    for (Object block : (Iterable<?>) Inside.field(blocks, "neededReconstruction")) {
      if (blocks.countNodes((BlockInfo) block).liveReplicas() < Math.max(1, inService)) return true;
    }
    return false;
  }
}
