package org.logdiff.analysis.assess;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NamedText;

/**
 * Who depends on a partition that differs. Groups have their names as those may be shown.
 *
 * @param application empty unless the topic is a framework's
 * @param entries the connectors or subjects to which the disputed keys belong
 * @param readers the groups that have committed an offset in the partition
 * @param streamsReaders those of them that are Streams applications
 * @param rewrittenKeys keys that were deleted and written again, while a replica kept the deleted
 *     value
 */
public record Downstream(
    Optional<Application> application,
    List<NamedText> entries,
    List<String> readers,
    List<String> streamsReaders,
    List<KeyEvidence> rewrittenKeys) {
  public static final Downstream UNKNOWN =
      new Downstream(Optional.empty(), List.of(), List.of(), List.of(), List.of());

  public Downstream withApplication(Application known, List<NamedText> itsEntries) {
    return new Downstream(Optional.of(known), itsEntries, readers, streamsReaders, rewrittenKeys);
  }

  public Downstream withGroups(List<String> all, List<String> ofStreams) {
    return new Downstream(application, entries, all, ofStreams, rewrittenKeys);
  }

  public Downstream withRewrittenKeys(List<KeyEvidence> keys) {
    return new Downstream(application, entries, readers, streamsReaders, keys);
  }

  public boolean isOf(Application.Framework framework) {
    return application.filter(each -> each.framework() == framework).isPresent();
  }
}
