// Logs when a NameNode begins and ceases to report a DataNode as dead. Its own line comes up to one recheck interval later.
package quorate;

import java.util.HashSet;
import java.util.Set;
import org.apache.hadoop.hdfs.protocol.HdfsConstants.DatanodeReportType;
import org.apache.hadoop.hdfs.server.blockmanagement.BlockManager;
import org.apache.hadoop.hdfs.server.blockmanagement.DatanodeDescriptor;
import org.slf4j.LoggerFactory;

final class Liveness {
  private static Set<String> live = new HashSet<>();
  private static final Set<String> dead = new HashSet<>();

  static void logChanges() {
    Thread reports = Inside.thread("BlockReportProcessingThread");
    if (reports == null) return;

    BlockManager blocks = (BlockManager) Inside.field(reports, "this$0");
    Set<String> now = new HashSet<>();
    for (DatanodeDescriptor node : blocks.getDatanodeManager().getDatanodeListForReport(DatanodeReportType.LIVE)) {
      now.add(node.getXferAddr());
    }

    for (String address : live) {
      if (!now.contains(address) && dead.add(address)) log("dead", address);
    }
    for (String address : now) {
      if (dead.remove(address)) log("live", address);
    }
    live = now;
  }

  private static void log(String state, String address) {
    LoggerFactory.getLogger(Liveness.class).info("Reported as {}: {}", state, address);
  }
}
