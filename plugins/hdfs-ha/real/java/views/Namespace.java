// The views `path`, `path-with-layout`, `datanodes` and `writes` of a real NameNode.
package quorate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.fs.FsServerDefaults;
import org.apache.hadoop.fs.ParentNotDirectoryException;
import org.apache.hadoop.fs.StorageType;
import org.apache.hadoop.hdfs.protocol.DatanodeInfo.AdminStates;
import org.apache.hadoop.hdfs.protocol.HdfsConstants.DatanodeReportType;
import org.apache.hadoop.hdfs.server.blockmanagement.BlockManager;
import org.apache.hadoop.hdfs.server.blockmanagement.DatanodeDescriptor;
import org.apache.hadoop.hdfs.server.blockmanagement.DatanodeManager;
import org.apache.hadoop.hdfs.server.namenode.FSNamesystem;
import org.apache.hadoop.hdfs.server.namenode.INode;
import org.apache.hadoop.hdfs.server.namenode.INodeAttributes;
import org.apache.hadoop.hdfs.server.namenode.INodeFile;
import org.apache.hadoop.hdfs.server.namenode.INodesInPath;
import org.apache.hadoop.hdfs.server.namenode.snapshot.Snapshot;
import org.apache.hadoop.hdfs.server.protocol.DatanodeStorage;
import org.apache.hadoop.hdfs.server.protocol.StorageReport;

final class Namespace {
  /** By name, since older releases lack the last two. */
  private static final Map<String, String> ADMIN_STATES = Map.of(
      "NORMAL", "in-service", "DECOMMISSION_INPROGRESS", "decommissioning", "DECOMMISSIONED", "decommissioned",
      "ENTERING_MAINTENANCE", "entering-maintenance", "IN_MAINTENANCE", "in-maintenance");

  private final FSNamesystem namesystem;
  private final BlockManager blocks;

  private Namespace(FSNamesystem namesystem) {
    this.namesystem = namesystem;
    this.blocks = namesystem.getBlockManager();
  }

  static Map<String, Object> view(String name, String argument) throws Exception {
    // Only an active NameNode has this thread.
    Thread monitor = Inside.thread("CacheReplicationMonitor");
    if (monitor == null) return name.equals("writes") ? null : Map.of("serving", false);
    FSNamesystem namesystem = (FSNamesystem) Inside.field(monitor, "namesystem");
    namesystem.readLock();
    try {
      Namespace namespace = new Namespace(namesystem);
      switch (name) {
        case "datanodes": return namespace.dataNodes();
        case "writes": return namespace.writes();
        case "path": return namespace.path(argument, false);
        case "path-with-layout": return namespace.path(argument, true);
        default: return null;
      }
    } finally {
      namesystem.readUnlock();
    }
  }

  private Map<String, Object> dataNodes() {
    DatanodeManager manager = blocks.getDatanodeManager();
    long staleAfterMs = (Long) Inside.field(manager, "staleInterval");
    List<Object> nodes = new ArrayList<>();
    for (DatanodeDescriptor node : manager.getDatanodeListForReport(DatanodeReportType.DEAD)) {
      nodes.add(dataNode(node, List.of("dead")));
    }
    for (DatanodeDescriptor node : manager.getDatanodeListForReport(DatanodeReportType.LIVE)) {
      nodes.add(dataNode(node, node.isStale(staleAfterMs) ? List.of("live", "stale") : List.of("live")));
    }
    return Map.of("serving", true, "nodes", nodes);
  }

  private static Map<String, Object> dataNode(DatanodeDescriptor node, List<String> liveness) {
    List<String> states = new ArrayList<>(liveness);
    states.add(ADMIN_STATES.get(node.getAdminState().name()));
    return Map.of("hostName", node.getHostName(), "address", node.getIpAddr(), "states", states);
  }

  private Map<String, Object> writes() throws Exception {
    long blockSize = ((FsServerDefaults) Inside.field(namesystem, "serverDefaults")).getBlockSize();
    List<Object> targets = new ArrayList<>();
    for (DatanodeDescriptor node : blocks.getDatanodeManager().getDatanodeListForReport(DatanodeReportType.LIVE)) {
      if (node.getAdminState() != AdminStates.NORMAL || !hasRoom(node, blockSize)) continue;
      targets.add(Map.of("address", node.getIpAddr(), "port", node.getXferPort()));
    }
    return Map.of("isInSafeMode", namesystem.isInSafeMode(), "minReplication", Inside.field(blocks, "minReplication"), "targets", targets);
  }

  private static boolean hasRoom(DatanodeDescriptor node, long blockSize) {
    for (StorageReport report : node.getStorageReports()) {
      DatanodeStorage storage = report.getStorage();
      boolean isUsable = storage.getState() == DatanodeStorage.State.NORMAL && storage.getStorageType() == StorageType.DISK;
      if (isUsable && report.getRemaining() >= blockSize) return true;
    }
    return false;
  }

  private Map<String, Object> path(String path, boolean withLayout) throws Exception {
    Map<String, Object> view = new HashMap<>(Map.of("path", path, "serving", true, "exists", false));
    INodesInPath found;
    try {
      found = Internals.resolve(namesystem.getFSDirectory(), path);
    } catch (ParentNotDirectoryException belowFile) {
      return view;
    }
    INode inode = found.getLastINode();
    if (inode == null) return view;
    int snapshot = found.getPathSnapshotId();
    INodeAttributes attributes = inode.getSnapshotINode(snapshot);
    view.put("exists", true);
    view.put("owner", attributes.getUserName());
    view.put("group", attributes.getGroupName());
    view.put("permission", attributes.getFsPermission().toString());
    if (inode.isDirectory()) {
      List<String> children = new ArrayList<>();
      for (INode child : inode.asDirectory().getChildrenList(snapshot)) {
        children.add(child.getLocalName() + (child.isDirectory() ? "/" : ""));
      }
      view.put("children", children);
      return view;
    }
    INodeFile file = inode.asFile();
    view.put("length", file.computeFileSize(snapshot));
    view.put("replication", file.getFileReplication(snapshot));
    if (withLayout) view.put("layout", layout(file, snapshot));
    return view;
  }

  private Map<String, Object> layout(INodeFile file, int snapshot) throws Exception {
    List<Object> all = new ArrayList<>();
    // The class of a block depends on the release.
    for (var block : file.getBlocks(snapshot)) {
      all.add(Map.of("id", Views.idInView(block.getBlockId()), "stamp", block.getGenerationStamp(),
          "bytes", block.getNumBytes(), "isComplete", block.isComplete(), "locations", Internals.locations(blocks, block)));
    }
    Map<String, Object> layout = new HashMap<>(Map.of("poolId", namesystem.getBlockPoolId(), "blocks", all));
    layout.put("ecPolicy", Internals.ecPolicy(file));
    layout.put("frozenLength", snapshot == Snapshot.CURRENT_STATE_ID ? null : file.computeFileSize(snapshot));
    return layout;
  }
}
