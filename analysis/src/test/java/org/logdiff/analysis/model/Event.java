package org.logdiff.analysis.model;

import java.util.List;

/**
 * A step of a history. Its text is a step of the language of histories, see {@link History}. Where
 * a replica is given, {@link #ALL} stands for every replica in sync.
 */
public sealed interface Event {

  /** In place of a replica: every one that is in sync; as a source: the leader. */
  int ALL = 0;

  /** The step in the language of histories. */
  String text();

  /**
   * A data batch; part of a transaction if its producer has one open.
   *
   * @param producer empty for a plain one
   */
  record Append(String producer, List<Write> writes, Codec codec) implements Event {
    public Append {
      writes = List.copyOf(writes);
    }

    @Override
    public String text() {
      return HistoryText.append(this);
    }
  }

  record Begin(String producer) implements Event {
    @Override
    public String text() {
      return producer + ": begin";
    }
  }

  /** A COMMIT or ABORT; a lone one if no transaction is open. */
  record End(String producer, Outcome outcome) implements Event {
    @Override
    public String text() {
      return producer + ": " + HistoryText.lower(outcome);
    }
  }

  /** An ABORT by the coordinator at the next epoch; the producer comes back at the one after. */
  record Fence(String producer) implements Event {
    @Override
    public String text() {
      return producer + ": fence";
    }
  }

  /** Time passes until the coordinator aborts the transaction; the producer may never come back. */
  record TimeOut(String producer) implements Event {
    @Override
    public String text() {
      return producer + ": timeout";
    }
  }

  /** A new instance of a producer, outside a transaction: the next epoch. */
  record Init(String producer) implements Event {
    @Override
    public String text() {
      return producer + ": init";
    }
  }

  /** A whole transaction that writes to another topic only. */
  record EndElsewhere(String producer, Outcome outcome) implements Event {
    @Override
    public String text() {
      return producer + ": " + HistoryText.lower(outcome) + "-elsewhere";
    }
  }

  /**
   * The only replica in sync is stopped cleanly and started again. Meanwhile the coordinator ends
   * the transaction, and skips its marker (KAFKA-20734).
   */
  record SkipMarker(String producer, Outcome outcome) implements Event {
    @Override
    public String text() {
      return producer + ": " + HistoryText.lower(outcome) + "-skipped";
    }
  }

  /** The transactional id expires, and nothing of it is left in the coordinator's log. */
  record ExpireId(String producer) implements Event {
    @Override
    public String text() {
      return producer + ": forgotten";
    }
  }

  /** From now on transactions time out, and each step of the cluster takes a millisecond. */
  record Run(Brokers brokers) implements Event {
    @Override
    public String text() {
      return "brokers " + brokers.name().substring(1);
    }
  }

  /** The coordinator's log keeps the last record of each transactional id. */
  record CompactCoordinatorLog() implements Event {
    @Override
    public String text() {
      return "coordinator compacted";
    }
  }

  /** The coordinator's log lies on brokers that are not examined. */
  record HideCoordinatorLog() implements Event {
    @Override
    public String text() {
      return "coordinator elsewhere";
    }
  }

  /** The only replica in sync is killed, starts and leads again: a clean election. */
  record RestartLeader() implements Event {
    @Override
    public String text() {
      return "restart";
    }
  }

  /** All in sync lose power. The leader loses its records from an offset on, and leads again. */
  record LosePower(long fromOffset) implements Event {
    @Override
    public String text() {
      return "power " + fromOffset;
    }
  }

  /** The recovery point in the checkpoint of a killed broker is an earlier one. */
  record Unflushed(int replica, long fromOffset) implements Event {
    @Override
    public String text() {
      return "unflushed " + replica + " " + fromOffset;
    }
  }

  /** Which transaction protocol a producer speaks from its first batch on. */
  record Speak(String producer, ProducerKind kind) implements Event {
    @Override
    public String text() {
      return producer + ": " + HistoryText.lower(kind).replace('_', ' ');
    }
  }

  /** The transaction coordinator moves: later markers carry a higher coordinator epoch. */
  record MoveCoordinator() implements Event {
    @Override
    public String text() {
      return "coordinator";
    }
  }

  record Elect(int replica) implements Event {
    @Override
    public String text() {
      return "leader " + replica;
    }
  }

  /** How a replica stops replicating. */
  enum Absence {
    /** A clean stop. */
    AWAY,
    /** Its process is killed. */
    KILL,
    /** Cut off the network, but running. */
    CUT
  }

  record Leave(int replica, Absence absence) implements Event {
    @Override
    public String text() {
      return HistoryText.lower(absence) + " " + replica;
    }
  }

  /** Copies what the source has now, from its own log end on; the source leads meanwhile. */
  record Return(int replica, int source) implements Event {
    @Override
    public String text() {
      return HistoryText.from("back " + replica, source);
    }
  }

  /**
   * Copies everything that the source has now.
   *
   * @param isDiskNew the broker has another, empty disk; else its directory of the partition was
   *     moved away
   */
  record Rebuild(int replica, int source, boolean isDiskNew) implements Event {
    public Rebuild(int replica, int source) {
      this(replica, source, false);
    }

    @Override
    public String text() {
      return HistoryText.from((isDiskNew ? "replace " : "rebuild ") + replica, source);
    }
  }

  /**
   * A replica is made anew, and has copied no more than what the source has now below an offset: it
   * is away until it returns.
   */
  record CopyPart(int replica, int source, long beforeOffset) implements Event {
    @Override
    public String text() {
      return HistoryText.from("copy " + replica, source) + " below " + beforeOffset;
    }
  }

  /** The copy of a replica that is examined lacks a segment, neither the first nor the last. */
  record LoseSegment(int replica, int segment) implements Event {
    @Override
    public String text() {
      return "lacks " + replica + " " + segment;
    }
  }

  /** A broker loses a segment that is neither its first nor its last, and does not notice. */
  record RemoveSegment(int replica, int segment) implements Event {
    @Override
    public String text() {
      return "loses " + replica + " " + segment;
    }
  }

  /** The topic's delete.retention.ms is set. Delete horizons that are stamped already stay. */
  record SetDeleteRetention(long ms) implements Event {
    @Override
    public String text() {
      return "retention " + ms;
    }
  }

  /** The topic's retention.ms is set. */
  record SetRetention(long ms) implements Event {
    @Override
    public String text() {
      return "keep " + ms;
    }
  }

  /** One broker deletes the segments that the topic's settings let go now. */
  record CheckRetention(int replica) implements Event {
    @Override
    public String text() {
      return "sweep " + replica;
    }
  }

  /** The topic's cleanup.policy is set: no cleaner goes where it is but {@code delete}. */
  record SetPolicy(String policy) implements Event {
    @Override
    public String text() {
      return "policy " + policy;
    }
  }

  /**
   * A replica's segments that lie below an offset are too old and are deleted; if it leads, the
   * others follow.
   */
  record DeleteOld(int replica, long beforeOffset) implements Event {
    @Override
    public String text() {
      return "old " + replica + " " + beforeOffset;
    }
  }

  /** Another broker takes over a replica: it copies everything that the leader has now. */
  record Reassign(int replica, int newReplica) implements Event {
    @Override
    public String text() {
      return "reassign " + replica + " " + newReplica;
    }
  }

  /**
   * One leads that is away, since all in sync are killed: a log begins anew at its end, and what
   * only the others had is cut off when they return.
   *
   * @param isAtOnce without a time, and so an epoch, in which nobody leads
   */
  record ElectUncleanly(int replica, boolean isAtOnce) implements Event {
    @Override
    public String text() {
      return "unclean " + replica + (isAtOnce ? " at once" : "");
    }
  }

  /** The clocks of all producers are ahead from now on, or behind. */
  record SetClocks(long aheadMs) implements Event {
    @Override
    public String text() {
      return "clocks " + aheadMs;
    }
  }

  /** The brokers' properties files set delete.retention.ms; the cluster's metadata does not. */
  record UsePropertiesFiles() implements Event {
    @Override
    public String text() {
      return "properties";
    }
  }

  /** One cleaner pass, if the broker would find something dirty. */
  record Pass(int replica) implements Event {
    @Override
    public String text() {
      return HistoryText.on("pass", replica);
    }
  }

  /** One cleaner pass over the whole log, as after the loss of the cleaner's checkpoint. */
  record FullPass(int replica) implements Event {
    @Override
    public String text() {
      return HistoryText.on("fullpass", replica);
    }
  }

  /** A new segment, now. */
  record Roll(int replica) implements Event {
    @Override
    public String text() {
      return HistoryText.on("roll", replica);
    }
  }

  /** A new segment with the next append. */
  record RollWithNextAppend(int replica) implements Event {
    @Override
    public String text() {
      return HistoryText.on("rollnext", replica);
    }
  }

  /** The log start advances. */
  record DeleteRecords(long beforeOffset) implements Event {
    @Override
    public String text() {
      return "start " + beforeOffset;
    }
  }

  record Wait(long ms) implements Event {
    @Override
    public String text() {
      return "wait " + ms;
    }
  }

  /** The periodic check: producers that have been idle for too long are forgotten. */
  record ExpireProducers(int replica) implements Event {
    @Override
    public String text() {
      return HistoryText.on("expire", replica);
    }
  }
}
