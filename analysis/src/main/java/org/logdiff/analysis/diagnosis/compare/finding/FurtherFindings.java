package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyGroups;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyProgress;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.ScanRequest;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.evidence.bulk.Block;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.bulk.ListWriter;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.evidence.bulk.SimilarRecords;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.report.Fault;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.Bytes;

/** Writes the keys of a loss that are not its examples to scratch space. */
final class FurtherFindings {
  private static final long NONE = -1;

  private final PartitionContext context;
  private final KeyGroups groups;
  private final ScanRequest request;
  private final Maker maker;
  private final boolean isKept;
  private final Map<String, FurtherKeys> byExample = new HashMap<>();

  /** Makes the findings that name one suspicious key. */
  interface Maker {
    List<Finding> of(int key) throws IOException;
  }

  /**
   * All of a finding that the assessment and the plan depend on, apart from its key and offsets.
   *
   * @param record the index of the finding's value among the key's relevant records
   * @param node as fingerprints name the replica
   */
  record Form(
      FindingKind kind,
      String partition,
      String topicId,
      String node,
      int record,
      List<Object> judgement) {
    String fingerprint(long valueOffset) {
      return Fingerprint.ofKey(kind, partition, topicId, node, valueOffset);
    }

    String earlierFingerprint(KeyHash key, long valueOffset) {
      return Fingerprint.of(kind, partition, topicId, node, key, valueOffset);
    }
  }

  /**
   * @param address of the stored finding, or {@link #NONE}
   * @param fingerprint of the stored finding; empty if there is none
   */
  private record Row(
      Bytes key, long valueOffset, long address, long findingOffset, String fingerprint) {
    void write(Block out) {
      out.putBytes(key)
          .putLong(valueOffset)
          .putLong(address)
          .putLong(findingOffset)
          .putText(fingerprint);
    }

    static Row read(Block in) {
      return new Row(in.getBytes(), in.getLong(), in.getLong(), in.getLong(), in.getText());
    }

    FurtherKeys.Member asMember(Form form, SimilarRecords<Finding> stored) {
      return new FurtherKeys.Member(
          key,
          valueOffset,
          () -> address == NONE ? form.fingerprint(valueOffset) : fingerprint,
          () -> form.earlierFingerprint(KeyHash.of(key), valueOffset),
          address == NONE
              ? null
              : new FurtherKeys.Stored(
                  findingOffset == NONE ? null : findingOffset, () -> stored.get(address)));
    }
  }

  /**
   * @param isKept false for a draft that only shows what an answer of the operator would decide
   */
  FurtherFindings(PartitionEvidence evidence, ScanRequest request, Maker maker, boolean isKept) {
    context = evidence.context();
    groups = evidence.details().orElseThrow().groups();
    this.request = request;
    this.maker = maker;
    this.isKept = isKept;
  }

  List<Form> formsOf(int key) throws IOException {
    return formsOf(maker.of(key), key);
  }

  private List<Form> formsOf(List<Finding> findings, int key) {
    return findings.stream().map(finding -> formOf(finding, key)).toList();
  }

  private Form formOf(Finding finding, int key) {
    String node =
        PartitionContext.nodeOf(
            context.replicas().stream()
                .filter(each -> each.name().equals(finding.replica()))
                .findFirst()
                .orElse(null));
    int record =
        groups.relevantRecords(key).stream()
            .map(KeyRecord::offset)
            .toList()
            .indexOf(FindingOffsets.of(finding));
    return new Form(
        finding.kind(),
        context.partition(),
        context.topicId(),
        node,
        record,
        List.of(
            FindingGroup.cause(finding),
            finding.confidence(),
            finding.detail().facts(),
            Optional.ofNullable(finding.fault()).map(Fault::event)));
  }

  /** As a mask: which of a key's findings the options set apart. */
  long setApart(List<Form> forms, int key) {
    long mask = 0;
    for (LossOptions.Choice choice : request.listing().options().choices()) {
      for (Form form : forms) {
        mask = mask << 1 | (isKept && isChosen(choice, form, key) ? 1 : 0);
      }
    }
    return mask;
  }

  private boolean isChosen(LossOptions.Choice choice, Form form, int key) {
    long offset = valueOffset(form, key);
    return choice.has(form.fingerprint(offset))
        || choice.has(form.earlierFingerprint(groups.histories().suspects().hashOf(key), offset));
  }

  private long valueOffset(Form form, int key) {
    return groups.relevantRecords(key).get(form.record).offset();
  }

  /** Whether each key that a script can delete must be diagnosed by itself. */
  boolean checksEachKey() {
    return isKept && request.listing().options().checksEachKey();
  }

  void clear() {
    byExample.clear();
  }

  /**
   * Stores the findings of a loss's further keys, for the first example's findings of the same
   * forms.
   *
   * @param examples all of the loss, with the first
   * @param isChecked whether each key was diagnosed by itself
   * @return false if a key whose findings were made has other forms. The loss is then divided
   *     wrongly, and nothing that is stored may be used
   */
  boolean store(
      List<Form> forms,
      int first,
      Set<Integer> examples,
      boolean isChecked,
      Supplier<IntStream> keys)
      throws IOException {
    if (!isKept || forms.isEmpty()) {
      return true;
    }
    for (int example : examples) {
      if (!formsOf(example).equals(forms)) {
        return false;
      }
    }
    for (int index = 0; index < forms.size(); index++) {
      if (!store(forms, index, first, isChecked, keys.get())) {
        return false;
      }
    }
    return true;
  }

  private boolean store(List<Form> forms, int index, int example, boolean isChecked, IntStream keys)
      throws IOException {
    Form form = forms.get(index);
    ScanRequest.Listing listing = request.listing();
    int storedKeys = request.storedKeys(groups.histories().suspects().size());
    SimilarRecords<Finding> stored =
        new SimilarRecords<>(
            listing.scratch(),
            Finding.class,
            storedKeys == 0 ? null : listing.withExhibits().apply(maker.of(example).get(index)));
    ListWriter<Row> rows = new ListWriter<>(listing.scratch(), Row::write, Row::read);
    try (LongTable byOffset = new LongTable(request.memory(), 2)) {
      keys.forEach(key -> byOffset.addRow(valueOffset(form, key), key));
      byOffset.sort();
      KeyProgress progress =
          new KeyProgress(request, "listing the keys of a loss", byOffset.size());
      for (int row = 0; row < byOffset.size(); row++) {
        int key = byOffset.getInt(row, 1);
        Optional<Finding> whole = Optional.empty();
        if (key < storedKeys) {
          List<Finding> own = maker.of(key);
          if (!formsOf(own, key).equals(forms)) {
            return false;
          }
          whole = Optional.of(listing.withExhibits().apply(own.get(index)));
        }
        rows.add(
            new Row(
                groups.histories().bytesOf(key),
                byOffset.get(row, 0),
                whole.map(stored::put).orElse(NONE),
                whole.map(Finding::offset).orElse(NONE),
                whole.map(Finding::fingerprint).orElse("")));
        progress.advance(1);
      }
    }
    byExample.put(
        form.fingerprint(valueOffset(form, example)),
        new FurtherKeys(LazyList.map(rows.toList(), row -> row.asMember(form, stored)), isChecked));
    return true;
  }

  /** An example's finding with the findings that it stands for. */
  Finding addedTo(Finding finding) {
    FurtherKeys further = byExample.get(finding.fingerprint());
    return further == null ? finding : finding.withDetail(finding.detail().with(further));
  }
}
