package org.logdiff.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Replicas to be measured on, as options of the generator (samples/README.md). */
enum Workload {
  /** (1) The same bytes. */
  EQUAL(17_000_000, "the same bytes", "--shape equal --value-bytes 100"),

  /** (2) Every batch has other bytes. */
  REWRITTEN(
      17_000_000,
      "the same records, one replica cleaned in another round: every batch has other bytes",
      "--shape rewritten --value-bytes 100"),

  /** (2), with something to find: then keys are followed, in further passes. */
  LOST(
      17_000_000,
      "as rewritten, and one tombstone was lost",
      "--shape rewritten --value-bytes 100 --lost-tombstone"),

  /** (3) Half superseded. */
  BEHIND(
      17_000_000,
      "one replica not cleaned at all, half of its records superseded",
      "--shape behind --value-bytes 100"),

  /** (4) Batches of one record. */
  SINGLE(
      10_000_000,
      "batches of one record, with a tombstone in every tenth: every tenth has other bytes",
      "--shape single --value-bytes 30 --tombstone-every 10"),

  /** (5) zstd. */
  ZSTD(2_000_000, "values of 1 KiB in zstd, every batch rewritten", compressed("zstd")),

  /** (5) lz4. */
  LZ4(2_000_000, "values of 1 KiB in lz4, every batch rewritten", compressed("lz4")),

  /** (5) snappy. */
  SNAPPY(2_000_000, "values of 1 KiB in snappy, every batch rewritten", compressed("snappy")),

  /** (5) gzip. */
  GZIP(2_000_000, "values of 1 KiB in gzip, every batch rewritten", compressed("gzip")),

  /** (6) A hundred thousand transactions. */
  TRANSACTIONS(
      20_000_000,
      "100,000 interleaved transactions of 200 records, every tenth aborted, one replica cleaned",
      "--shape transactions --value-bytes 40 --records-per-batch 50"),

  /** (7) 200 partitions. */
  PARTITIONS(
      50_000,
      "200 partitions, every batch rewritten",
      "--shape rewritten --partitions 200 --value-bytes 100"),

  /** (8) Twice as many records as keys. */
  DISTINCT(
      200_000_000,
      "100,000,000 distinct keys, all in the differences: one replica superseded half",
      "--shape behind --value-bytes 8"),

  /** (9) A million small batches. */
  CHANGELOG(
      2_000_000,
      "three replicas of 250,000 transactions of 8 records, every tenth aborted, one cleaned",
      "--shape changelog"),

  /** (9), where nearly every batch differs. */
  UNEVEN(
      2_000_000,
      "as changelog, half of the records superseded, each cleaner at another place",
      "--shape uneven"),

  /** (9), spread over a cluster. The scale is that of the count of partitions. */
  CLUSTER(
      2_000,
      "2,000 partitions like changelog, with the cluster metadata and both coordinators' topics",
      "--shape cluster"),
  /** The scale is that of the count of partitions, beside the 101 of the internal topics. */
  STOPPED(58, "as cluster, with 159 small partitions in all", "--shape cluster --records 500"),
  /** What the zeros cost shows beside {@link #STOPPED}. */
  RUNNING(
      STOPPED.count,
      "as stopped, with the sparse, preallocated indexes of running brokers",
      STOPPED.options + " --indexes sparse"),
  /** It takes 9 GiB of disk. */
  RUNNING_COPY(
      STOPPED.count,
      "as running, in a copy that has filled in the zeros",
      STOPPED.options + " --indexes filled"),

  /** The scale is that of the entries in each partition of the coordinators' topics. */
  BUSY(
      210_000,
      "a tiny topic beside 500 producers and groups, and a week's metadata log",
      "--shape busy"),

  /** The worst case too, because every producer is a suspect in foo-1. */
  BUSY_BROKEN(
      BUSY.count,
      "as busy, with a skipped ABORT in foo-0, and a running transaction of each producer in foo-1",
      "--shape busy-broken --partitions 2"),

  /** The plan rebuilds a replica of a broker that may be down. */
  BUSY_COPIED(
      BUSY.count,
      "as busy, with a damaged batch in foo-0, in a copy that fits running and crashed brokers",
      "--shape busy-copied"),

  /** (10) The incident that logdiff is for. */
  OUTAGE(
      2_000_000,
      "one of three replicas missed the tombstones of 500,000 of 5,000,000 keys, in 50 partitions",
      "--shape outage --value-bytes 90 --records-per-batch 560"),

  /** (11) One marker. */
  LOST_ABORT(
      1_000_000,
      "one of three replicas missed the ABORT of a transaction with 1,000,000 records",
      "--shape lost-aborts --producers 1"),

  /** (11), with the other outcome. */
  LOST_COMMIT(1_000_000, "as lost-abort, with a COMMIT", "--shape lost-commits --producers 1"),

  /** (12) Thousands of markers. */
  LOST_MARKERS(
      1_000_000,
      "one of three replicas missed an ABORT of each of 5,000 producers",
      "--shape lost-aborts --producers 5000"),

  /** (13) An outage hits every partition of a broker. The scale is that of the partitions. */
  BROKEN(
      1_000,
      "one of three replicas missed 240 tombstones in each of 1,000 partitions",
      "--shape broken --records 2400 --records-per-batch 24 --value-bytes 16 --producers 1"),

  /** (14) An old topic. The scale is that of the records and of the epochs. */
  MANY_EPOCHS(
      2_000_000,
      "one of three replicas missed the tombstones of 200,000 keys, from 3,000 leader epochs",
      "--shape broken --records-per-batch 20 --producers 3"),

  /** (14), for comparison. */
  FEW_EPOCHS(
      2_000_000,
      "as many-epochs, with 3 leader epochs",
      "--shape broken --records-per-batch 20 --producers 3"),

  /** (15) One large partition, of 2.3 GiB on all brokers together. */
  LARGE(
      9_000_000,
      "4,000,000 keys with random updates, each cleaner at another point, and five lost tombstones",
      "--shape large --records-per-batch 20 --value-bytes 107 --epochs 20"),

  /** (15), of 9 GiB. */
  LARGER(4 * LARGE.count, "as large, with 16,000,000 keys", LARGE.options);

  private static final int EPOCHS = 3_000;

  /** Records of each partition, or else partitions. */
  private final long count;

  private final String words;
  private final String options;

  Workload(long count, String words, String options) {
    this.count = count;
    this.words = words;
    this.options = options;
  }

  private static String compressed(String codec) {
    return "--shape rewritten --value-bytes 1024 --codec " + codec;
  }

  /** What sets it apart; counts in it are those at scale 1. */
  String words() {
    return words;
  }

  /** Arguments for the generator, without the directory. */
  List<String> options(double scale) {
    List<String> all = new ArrayList<>(List.of(options.split(" ")));
    boolean countsPartitions = options.startsWith(CLUSTER.options) || this == BROKEN;
    all.add(countsPartitions ? "--partitions" : "--records");
    all.add(Long.toString(Math.max(countsPartitions ? 1 : 10_000, Math.round(count * scale))));
    if (this == MANY_EPOCHS) {
      all.addAll(List.of("--epochs", Long.toString(Math.max(3, Math.round(EPOCHS * scale)))));
    }
    return all;
  }

  /** Whether broker 2 of three has missed an outage's tombstones or markers. */
  boolean hasOutage() {
    return compareTo(OUTAGE) >= 0;
  }

  boolean isBusy() {
    return this == BUSY || this == BUSY_BROKEN || this == BUSY_COPIED;
  }

  static Workload named(String name) {
    return valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
