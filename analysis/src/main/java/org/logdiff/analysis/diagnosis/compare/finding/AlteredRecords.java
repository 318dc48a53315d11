package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.diagnosis.assess.DivergenceFacts;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.compare.evidence.Lineage;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.RecordVersions;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;

/**
 * Reports records that were appended once, but whose bytes now differ between replicas. A cleaner
 * does not verify a batch that it filters, and gives the rest of it a new checksum ({@code
 * MemoryRecords.filterTo}, Kafka 4.4.0).
 */
record AlteredRecords(PartitionContext context) {
  List<Finding> of(Lineage lineage) throws IOException {
    Map<List<List<String>>, List<RecordVersions>> byHolders = new LinkedHashMap<>();
    lineage
        .altered()
        .forEach(
            each -> byHolders.computeIfAbsent(each.holders(), any -> new ArrayList<>()).add(each));
    List<Finding> findings = new ArrayList<>();
    for (List<RecordVersions> records : byHolders.values()) {
      findings.add(finding(records, byHolders.size() == 1 && lineage.partings().isEmpty()));
    }
    return findings;
  }

  /** What the records at the divergence point of two logs add to that finding's summary. */
  String remarksAt(long offset) throws IOException {
    RecordVersions versions = RecordVersions.at(offset, context.replicas());
    return versions.outvoted().map(one -> ". There, " + whoDiffers(versions)).orElse("")
        + (versions.difference() == RecordVersions.Difference.ONLY_KEY
            ? ". Only the record's key differs. " + likelyCause()
            : "");
  }

  private static String whoDiffers(RecordVersions versions) {
    String most = Words.and(versions.holders().get(0));
    List<String> rest = versions.holders().get(1);
    return versions.holders().get(0).size() == 1
        ? most + " and " + rest.get(0) + " differ"
        : most
            + " agree, and "
            + Words.and(rest)
            + (rest.size() == 1 ? " differs" : " differ")
            + " from them";
  }

  private String likelyCause() {
    return context.replicas().stream()
            .anyMatch(each ->
                each.cleanedTo().isPresent()
                    || context.cluster().configuration().last(each.nodeId()).mayBeCompacted())
        ? "The likely cause is damage that the cleaner has rewritten with a valid checksum"
        : "The likely cause is damage that a tool has rewritten with a valid checksum";
  }

  private Finding finding(List<RecordVersions> records, boolean isRestEqual) throws IOException {
    RecordVersions first = records.get(0);
    long offset = first.offset();
    String what =
        records.size() > 1
            ? "the content of "
                + records.size()
                + " records, from offset "
                + offset
                + " to "
                + records.get(records.size() - 1).offset()
            : (first.difference() == RecordVersions.Difference.ONLY_VALUE
                    ? "one value"
                    : "the headers of one record")
                + ", at offset "
                + offset;
    List<String> names = first.holders().stream().flatMap(List::stream).sorted().toList();
    List<String> fewer = first.holders().get(1);
    Exhibits exhibits = new Exhibits();
    for (Replica replica : context.replicas()) {
      if (names.contains(replica.name())) {
        exhibits.batch(replica, offset, "what " + replica.name() + " has there");
      }
    }
    return new FindingBuilder(
            FindingKind.CONFLICTING_RECORD,
            context.fingerprint(FindingKind.CONFLICTING_RECORD, null, offset),
            first.outvoted().orElse(null),
            "the replicas on "
                + whoDiffers(first)
                + " in "
                + what
                + ". The key, timestamp, producer and leader epoch are the same"
                + (isRestEqual
                    ? ", and all other records that the replicas share are equal. "
                    : ". ")
                + likelyCause())
        .among(
            offset,
            records.stream().map(each -> new OffsetRange(each.offset(), each.offset())).toList())
        .event(LifeEvent.DAMAGE)
        .confidence(first.outvoted().isPresent() ? Confidence.INFERRED : Confidence.OBSERVED)
        .assumptions(
            first
                .outvoted()
                .map(any -> "the replicas that agree have not copied the damage from each other")
                .stream()
                .toList())
        .detail(FindingDetail.of(DivergenceFacts.Type.ALTERED_RECORD))
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    "the replicas differ in " + what + ", and those batches have valid checksums",
                    null),
                new Step(
                    Confidence.DERIVED,
                    "the versions come from one append, so the later offsets are compared too",
                    "5.3 n")))
        .effects(
            List.of(
                new Effect(
                    Words.and(fewer),
                    null,
                    "consumers that read from "
                        + Words.or(fewer)
                        + " get another version of offset "
                        + offset,
                    fewer,
                    null)))
        .exhibits(exhibits.toList())
        .build();
  }
}
