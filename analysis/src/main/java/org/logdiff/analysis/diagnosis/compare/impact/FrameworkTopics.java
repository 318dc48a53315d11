package org.logdiff.analysis.diagnosis.compare.impact;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.analysis.diagnosis.assess.Application;
import org.logdiff.analysis.diagnosis.assess.Application.Framework;
import org.logdiff.analysis.diagnosis.assess.Disputes;
import org.logdiff.analysis.diagnosis.assess.Downstream;
import org.logdiff.analysis.diagnosis.compare.ExaminedPartition;
import org.logdiff.analysis.diagnosis.topic.ConnectTopic;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.format.privacy.Shown;

/** Recognises the topics in which a framework keeps its state, and names their application. */
final class FrameworkTopics {
  /** Source: {@code ReplicationPolicy} and {@code MirrorMakerConfig}, with any separator. */
  private static final Pattern OF_MIRROR_MAKER =
      Pattern.compile(
          "mm2-(configs|offsets|status|offset-syncs).+internal|.+[._-]checkpoints[._-]+internal|heartbeats");

  /** The three topics of a Connect cluster usually differ only in this word. */
  private static final Pattern CONNECT_ROLE = Pattern.compile("configs?|offsets?|status(es)?");

  /** Streams names a store such as KSTREAM-AGGREGATE-STATE-STORE-0000000003 by itself. */
  private static final Pattern GENERATED_STORE =
      Pattern.compile("-(KSTREAM|KTABLE|COGROUPKSTREAM)-");

  private static final int MOST_ENTRIES = 1000;

  private FrameworkTopics() {}

  static Downstream of(ExaminedPartition partition, List<Disputes.Key> keys) throws IOException {
    String topic = partition.topic();
    if (RestoreImpacts.isChangelog(topic)) {
      return of(Framework.STREAMS, Shown.group(streamsPrefix(topic)), List.of());
    }
    if (OF_MIRROR_MAKER.matcher(topic).matches()) {
      return of(Framework.MIRROR_MAKER, "", List.of());
    }
    for (Replica replica : partition.replicas()) {
      if (ConnectTopic.of(replica, replica.slim().isEmpty()).isPresent()) {
        return of(
            Framework.CONNECT,
            Shown.topic(CONNECT_ROLE.matcher(topic).replaceAll("*")),
            entries(keys, ConnectTopic::connectorOf));
      }
      if (SchemaRegistryTopic.is(topic, replica)) {
        return of(
            Framework.SCHEMA_REGISTRY,
            Shown.topic(topic),
            entries(keys, SchemaRegistryTopic::subjectOf));
      }
    }
    return Downstream.UNKNOWN;
  }

  private static Downstream of(Framework framework, String name, List<NamedText> entries) {
    return Downstream.UNKNOWN.withApplication(new Application(framework, name), entries);
  }

  /**
   * Both an application.id and a store's name can have hyphens, so only a group shows the border.
   */
  private static String streamsPrefix(String changelog) {
    Matcher store = GENERATED_STORE.matcher(changelog);
    return store.find()
        ? changelog.substring(0, store.start())
        : changelog.substring(0, changelog.indexOf('-')) + "-*";
  }

  private static List<NamedText> entries(
      List<Disputes.Key> keys, Function<String, Optional<NamedText>> entryOf) {
    return keys.stream()
        .map(key -> new String(key.bytes().toArray(), StandardCharsets.UTF_8))
        .flatMap(key -> entryOf.apply(key).stream())
        .distinct()
        .limit(MOST_ENTRIES)
        .toList();
  }
}
