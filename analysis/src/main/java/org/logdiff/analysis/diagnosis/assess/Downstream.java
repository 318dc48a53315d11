package org.logdiff.analysis.diagnosis.assess;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NamedText;

/**
 * Who depends on a partition that differs. Groups have their names as those may be shown.
 *
 * @param application empty unless the topic is a framework's
 * @param entries the connectors or subjects to which the disputed keys belong
 * @param readers the groups that have committed an offset in the partition
 * @param streamsReaders those of them that are Streams applications
 */
public record Downstream(
    Optional<Application> application,
    List<NamedText> entries,
    List<String> readers,
    List<String> streamsReaders,
    Rewritten rewritten) {
  public static final Downstream UNKNOWN =
      new Downstream(Optional.empty(), List.of(), List.of(), List.of(), Rewritten.NONE);

  /**
   * Keys that were deleted and written again, while a replica kept the deleted value.
   *
   * @param afterLeading those for which that replica had become the leader in between
   * @param unsure those for which the leaders in between are not known
   * @param isSearchComplete false if such keys are possible, but not all were looked for or named
   */
  public record Rewritten(
      List<KeyEvidence> afterLeading, List<KeyEvidence> unsure, boolean isSearchComplete) {
    public static final Rewritten NONE = new Rewritten(List.of(), List.of(), true);
    public static final Rewritten NOT_SEARCHED = new Rewritten(List.of(), List.of(), false);

    /**
     * The search is only a hint and runs on one thread, so it must not delay a large comparison.
     */
    public static final int LARGEST_LOG_MIB = 256;

    public static final int MOST_NAMED = 1000;
  }

  public List<KeyEvidence> rewrittenKeys() {
    return Stream.concat(rewritten.afterLeading.stream(), rewritten.unsure.stream()).toList();
  }

  public Downstream withApplication(Application known, List<NamedText> itsEntries) {
    return new Downstream(Optional.of(known), itsEntries, readers, streamsReaders, rewritten);
  }

  public Downstream withGroups(List<String> all, List<String> ofStreams) {
    return new Downstream(application, entries, all, ofStreams, rewritten);
  }

  public Downstream with(Rewritten keys) {
    return new Downstream(application, entries, readers, streamsReaders, keys);
  }

  public boolean isOf(Application.Framework framework) {
    return application.filter(each -> each.framework() == framework).isPresent();
  }
}
