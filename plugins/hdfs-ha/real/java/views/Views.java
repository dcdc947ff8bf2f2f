// Answers the checks `cluster`, `hdfs` and `datanode` inside a real daemon. A client would fail over, retry and report damage.
package quorate;

import java.util.Map;
import quorate.Internals.Json;

public final class Views {
  public static void premain(String arguments) {
    Inside.watch(() -> Inside.answer((name, argument) -> Json.MAPPER.writeValueAsString(view(name, argument))));
    if ("namenode".equals(arguments)) Inside.watch(Liveness::logChanges);
  }

  private static Object view(String name, String argument) throws Exception {
    switch (name) {
      case "replicas": return Replicas.view(Json.MAPPER.readValue(argument, Map.class));
      case "redundancy": return Internals.redundancy();
      default: return Namespace.view(name, argument);
    }
  }

  /** The ids of block groups start at -2^63. Views move them to -2^52, where JavaScript can count. */
  private static final long GROUP_ID_SHIFT = Long.MAX_VALUE - (1L << 52) + 1;

  static long idInView(long id) {
    return id < 0 ? id + GROUP_ID_SHIFT : id;
  }

  static long idInHadoop(long id) {
    return id < 0 ? id - GROUP_ID_SHIFT : id;
  }
}
