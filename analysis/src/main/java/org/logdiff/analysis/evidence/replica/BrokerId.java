package org.logdiff.analysis.evidence.replica;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a broker in a report. The fields and sentences of a report are strings, so they hold
 * an id as its {@link #text}. Different ids have different texts, and {@link #of} gives the id
 * back. See decision 80.
 */
public sealed interface BrokerId {
  /** The id as a report holds it. */
  String text();

  /** The id whose text a field of a report holds. */
  static BrokerId of(String text) {
    Matcher node = Node.TEXT.matcher(text);
    if (node.matches() && Math.abs(Long.parseLong(node.group(2))) <= Integer.MAX_VALUE) {
      return new Node(Integer.parseInt(node.group(2)), node.group(1).equals("broker"));
    }
    Matcher quoted = Directory.QUOTED.matcher(text);
    return new Directory(quoted.matches() ? quoted.group(1).replace("\"\"", "\"") : text);
  }

  /**
   * The id that Kafka has for the node.
   *
   * @param isBroker false if no given log dir shows that the node is a broker
   */
  record Node(int nodeId, boolean isBroker) implements BrokerId {
    private static final Pattern TEXT = Pattern.compile("(broker|node) (0|-?[1-9]\\d{0,9})");

    @Override
    public String text() {
      return (isBroker ? "broker " : "node ") + nodeId;
    }
  }

  /** The name of the broker's directory, where the node id cannot identify the broker. */
  record Directory(String name) implements BrokerId {
    private static final Pattern LIKE_NODE_ID =
        Pattern.compile("(?i)\\b(broker|node) +-?\\d|^\\d+$");
    private static final Pattern QUOTED = Pattern.compile("directory \"((?:[^\"]++|\"\")*+)\"");

    /** People count their copies from 1, so the directory "broker 1" often belongs to broker 0. */
    public boolean readsLikeNodeId() {
      return LIKE_NODE_ID.matcher(name).find();
    }

    @Override
    public String text() {
      return readsLikeNodeId() || QUOTED.matcher(name).matches()
          ? "directory \"" + name.replace("\"", "\"\"") + '"'
          : name;
    }
  }
}
