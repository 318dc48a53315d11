package org.logdiff.analysis.diagnosis.check.start;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.evidence.replica.SmallFiles;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/**
 * Makes findings of hazards, the same for all commands.
 *
 * @param broker its name, to be shown
 * @param partition as in {@code foo-0}; {@link #LOG_DIR} for what belongs to none
 */
public record StartFindings(String broker, Optional<Integer> nodeId, String partition) {
  public static final String LOG_DIR = Assessment.LOG_DIR;

  /**
   * Those of which {@code check} and the comparison have an error of their own that says the same.
   */
  private static final Set<Hazard.Cause> TOLD_ANYWAY =
      EnumSet.of(
          Hazard.Cause.APPENDS_BEHIND_DAMAGE,
          Hazard.Cause.OTHER_TOPIC_ID,
          Hazard.Cause.LOG_START_BEYOND_END);

  /** What is wrong with the quorum as a whole, as a finding of the voter at fault. */
  public static Optional<Finding> of(EvidenceView view, Quorum quorum) {
    return quorum
        .hazard()
        .flatMap(hazard ->
            new StartFindings(
                    quorum.culprit().name(),
                    Optional.of(quorum.culprit().id()),
                    PartitionStart.METADATA.toString())
                .of(view, hazard));
  }

  /** Null for what is not replayed. */
  private static FindingKind kindOf(Hazard hazard) {
    return switch (hazard.cause().result()) {
      case METADATA_LOST -> FindingKind.QUORUM_LOSES_METADATA;
      case NO_LEADER -> FindingKind.QUORUM_HAS_NO_LEADER;
      case DOES_NOT_VOTE -> FindingKind.VOTER_DISK_REPLACED;
      case UNACCOUNTED -> FindingKind.UNACCOUNTED_RECORDS;
      case FILES_DISAGREE -> FindingKind.FILES_DISAGREE;
      case DIRECTORY_DISCARDED -> FindingKind.START_DISCARDS_DIRECTORY;
      case BELOW_HIGH_WATERMARK -> FindingKind.HIGH_WATERMARK_BEYOND_LOG_END;
      case BELOW_RECOVERY_POINT -> FindingKind.RECOVERY_POINT_BEYOND_LOG_END;
      case RECORDS_LOST -> FindingKind.START_LOSES_RECORDS;
      case PROCESS_ENDS -> FindingKind.BROKER_DOES_NOT_START;
      case LOG_DIR_OFFLINE -> FindingKind.LOG_DIR_GOES_OFFLINE;
      case RECORDS_SET_ASIDE -> FindingKind.STRAY_HOLDS_RECORDS;
      case KEPT_FOR_EVER -> FindingKind.FUTURE_TIMESTAMP;
      case NOT_REPLAYED -> null;
    };
  }

  /**
   * Whether this class has made the finding of a hazard of the partition's whole directory, so that
   * its summary begins with that name. A finding about a file can carry a hazard too.
   */
  public static boolean namesDirectory(Finding finding, String partition) {
    Hazard hazard = finding.detail().hazard();
    return hazard != null
        && finding.kind() == kindOf(hazard)
        && hazard.invariant() == null
        && hazard.path().endsWith(partition);
  }

  /** Empty for what is not replayed. */
  public Optional<Finding> of(EvidenceView view, Hazard hazard) {
    FindingKind kind = kindOf(hazard);
    if (kind == null) {
      return Optional.empty();
    }
    String happens = HazardWords.happens(hazard);
    boolean isOfMany = partition.equals(LOG_DIR) && !hazard.details().isEmpty();
    boolean isInPartition = !partition.equals(LOG_DIR) && !hazard.path().endsWith(partition);
    String file =
        isOfMany ? "" : (isInPartition ? partition + "/" : "") + hazard.path().getFileName();
    String shownFile =
        (isInPartition ? Shown.partition(partition) + "/" : "") + Shown.fileName(hazard.path());
    OffsetRange offsets = hazard.offsets();
    Invariant invariant = hazard.invariant();
    return Optional.of(
        new FindingBuilder(
                kind,
                Fingerprint.of(
                    kind,
                    file + " " + (invariant == null ? hazard.cause() : invariant),
                    null,
                    Fingerprint.node(nodeId, broker),
                    null,
                    0),
                broker,
                isOfMany || invariant != null ? happens : shownFile + ": " + happens)
            .confidence(Confidence.DERIVED)
            .among(offsets == null ? null : offsets.first(), Stream.ofNullable(offsets).toList())
            .reasoning(
                Stream.concat(
                        Stream.of(
                            new Step(
                                Confidence.DERIVED,
                                Shown.path(SlimCopies.of(view).originalOf(hazard.path()))
                                    + ": "
                                    + (invariant == null
                                        ? hazard.seen()
                                        : "in a healthy cluster, "
                                            + invariant.statement()
                                            + " (invariant "
                                            + invariant.id()
                                            + ")"),
                                "docs/reference/start.md")),
                        hazard.details().stream()
                            .map(detail -> new Step(Confidence.OBSERVED, detail, null)))
                    .toList())
            .assumptions(
                Stream.concat(
                        Stream.of(
                            "these files equal the broker's own, and it runs Kafka 3.9 to 4.4"),
                        Stream.ofNullable(invariant).map(Invariant::tolerance))
                    .toList())
            .detail(FindingDetail.of(hazard))
            .build());
  }

  /**
   * Adds them to the findings of another command. What those say of the same file gives way, since
   * they know nothing of the start: a tail that costs records is no torn tail.
   */
  public List<Finding> addedTo(EvidenceView view, List<Finding> others, List<Hazard> hazards) {
    List<Finding> all = new ArrayList<>(others);
    for (Hazard hazard : hazards) {
      of(view, hazard)
          .filter(finding -> !TOLD_ANYWAY.contains(hazard.cause()))
          .ifPresent(finding -> {
            all.removeIf(other -> other.kind() == FindingKind.TORN_TAIL && isAbout(other, hazard));
            all.removeIf(other ->
                other.kind() == FindingKind.LEFTOVER_FILES
                    && (isAbout(other, hazard) || isListedIn(hazard, other)));
            all.replaceAll(other ->
                isAbout(other, hazard) && !other.mayBeOfIncompleteCopy()
                    ? other
                        .withEffects(withStart(other, finding))
                        .withDetail(other.detail().with(hazard))
                    : other);
            all.add(finding);
          });
    }
    return all;
  }

  /** Until the next start, consumers meet a damaged batch, and need the offset beyond it. */
  private List<Effect> withStart(Finding ofFile, Finding ofStart) {
    List<Effect> effects = new ArrayList<>();
    effects.add(new Effect(broker, null, ofStart.summary(), null));
    if (ofFile.kind() == FindingKind.DAMAGED_BATCH) {
      effects.addAll(ofFile.effects());
    }
    return effects;
  }

  private static boolean isListedIn(Hazard hazard, Finding leftover) {
    return leftover.exhibits().stream()
        .map(exhibit -> String.valueOf(exhibit.file().getFileName()))
        .anyMatch(hazard.directories()::contains);
  }

  private static boolean isAbout(Finding finding, Hazard hazard) {
    return hazard.cause() != Hazard.Cause.FUTURE_TIMESTAMP
        && finding.key() == null
        && finding.producerId() == null
        && !finding.exhibits().isEmpty()
        && finding.exhibits().get(0).file().equals(hazard.path())
        && !KindTable.of(finding).divergence().mayCostCommittedRecords();
  }

  /**
   * Without those of files in the format of a later Kafka, which has written them and can read
   * them.
   */
  public static List<Hazard> ofKnownFormats(List<Hazard> hazards, List<NotExamined> notes) {
    return hazards.stream()
        .filter(hazard ->
            notes.stream().noneMatch(note -> SmallFiles.isLaterVersion(note, hazard.path())))
        .toList();
  }
}
