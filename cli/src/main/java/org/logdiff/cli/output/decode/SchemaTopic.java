package org.logdiff.cli.output.decode;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.logdiff.analysis.inspect.Detail;
import org.logdiff.analysis.inspect.Inspection;
import org.logdiff.analysis.inspect.InspectionListener;
import org.logdiff.analysis.inspect.InspectionRequest;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.Selection;
import org.logdiff.format.Bytes;
import org.logdiff.format.disk.EvidenceView;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Reads the topic in which a Schema Registry stores its schemas. */
final class SchemaTopic implements InspectionListener {
  /** The default of the registry's {@code kafkastore.topic}. The topic has one partition. */
  static final String NAME = "_schemas";

  private static final ObjectMapper MAPPER = JsonMapper.builderWithJackson2Defaults().build();

  private final SchemasById catalog;
  private final Set<String> problems = new LinkedHashSet<>();
  private Path replica;

  private SchemaTopic(SchemasById catalog) {
    this.catalog = catalog;
  }

  /** Adds the schemas of partition directories or segments, and reports what it cannot read. */
  static SchemasById read(
      EvidenceView view, List<Path> places, SchemasById catalog, Consumer<String> warnings) {
    SchemaTopic topic = new SchemaTopic(catalog);
    Inspection.run(
        view,
        new InspectionRequest(
            places.stream().map(Path::toString).toList(),
            Selection.ALL,
            Detail.RECORDS,
            Optional.empty(),
            false,
            false,
            false,
            false,
            Optional.empty(),
            false),
        topic);
    topic.problems.stream()
        .findFirst()
        .ifPresent(problem -> warnings.accept("some schemas may be missing: " + problem));
    return catalog;
  }

  @Override
  public void found(Item item) {
    if (item instanceof Item.LogRecord found) {
      if (!found.batch().isControl()) {
        found.record().value().ifPresent(value -> add(item.file(), value));
      }
    } else if (item instanceof Item.Damaged
        || item instanceof Item.BatchTrouble
        || item instanceof Item.UnrecognisedBatch) {
      problems.add(item.file() + " has batches that cannot be read");
    }
  }

  /** The topic also has settings, modes and deletions, none of which has the field "schema". */
  private void add(Path file, Bytes value) {
    if (value.length() > DecodingLimits.SCHEMA_BYTES) {
      problems.add(file + " has a record of more than " + DecodingLimits.SCHEMA_BYTES + " bytes");
      return;
    }
    try {
      JsonNode entry = MAPPER.readTree(value.toArray());
      if (entry.path("schema").isString()) {
        if (!file.resolveSibling("").equals(replica)) {
          replica = file.resolveSibling("");
          catalog.beginSource();
        }
        catalog.add(entry, Optional.empty(), true);
      }
    } catch (JacksonException | IllegalArgumentException e) {
      problems.add(file + " has records that are not in the format of a Schema Registry");
    }
  }

  @Override
  public boolean wantsMore() {
    return !catalog.isFull();
  }

  @Override
  public void failed(String complaint) {
    problems.add(complaint);
  }
}
