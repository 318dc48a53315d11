package org.logdiff.cli.output.decode;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.logdiff.format.disk.EvidenceView;

/** Looks schemas up in each source in turn, and reads a source when it is first asked. */
final class KnownSchemas implements SchemaReferences {
  private final EvidenceView view;
  private final SchemaCatalog given;
  private final SchemaSources sources;
  private final Consumer<String> warnings;

  private EvidenceSurvey survey;
  private SchemaCatalog inEvidence;
  private SchemaCatalog inCluster;

  KnownSchemas(
      EvidenceView view, SchemaCatalog given, SchemaSources sources, Consumer<String> warnings) {
    this.view = view;
    this.sources = sources;
    this.warnings = warnings;
    this.given = checked(given);
  }

  /** Those of the registry's topic, in the evidence or else in the cluster. */
  List<SchemaCatalog.Entry> registered(SchemaId id, boolean mayFetch) {
    return mayFetch ? registered(catalog -> catalog.withId(id)) : inEvidence().withId(id);
  }

  private <T> List<T> registered(Function<SchemaCatalog, List<T>> lookUp) {
    List<T> found = lookUp.apply(inEvidence());
    return found.isEmpty() ? lookUp.apply(inCluster()) : found;
  }

  @Override
  public StoredSchema resolve(StoredSchema.Reference reference) throws UndecodableException {
    List<StoredSchema> found = given.referenced(reference);
    if (found.isEmpty()) {
      found = registered(catalog -> catalog.referenced(reference));
    }
    if (found.size() == 1) {
      return found.get(0);
    }
    boolean isReplaced =
        given.has(reference.version())
            || inEvidence().has(reference.version())
            || (found.isEmpty() && inCluster().has(reference.version()));
    throw new UndecodableException(
        "the schema references version %d of the subject %s, which %s"
            .formatted(
                reference.version().number(),
                reference.version().subject(),
                !found.isEmpty()
                    ? "was registered with different schemas"
                    : isReplaced ? "was deleted and replaced by another schema" : "is unknown"));
  }

  synchronized EvidenceSurvey survey() {
    if (survey == null) {
      survey = EvidenceSurvey.of(view, sources.evidence().get());
    }
    return survey;
  }

  /** Whether there was nowhere to look for a schema. */
  boolean hasNoSource() {
    return given.isEmpty() && survey().schemaReplicas().isEmpty() && sources.cluster().isEmpty();
  }

  /** Reads every replica, because one may be behind or damaged. */
  private synchronized SchemaCatalog inEvidence() {
    if (inEvidence == null) {
      inEvidence =
          checked(SchemaTopic.read(view, survey().schemaReplicas(), new SchemaCatalog(), warnings));
    }
    return inEvidence;
  }

  private synchronized SchemaCatalog inCluster() {
    if (inCluster == null) {
      inCluster =
          sources.cluster().isEmpty()
              ? new SchemaCatalog()
              : checked(FetchedSchemas.read(view, sources.cluster().get().get(), warnings));
    }
    return inCluster;
  }

  private SchemaCatalog checked(SchemaCatalog catalog) {
    if (catalog.isFull()) {
      warnings.accept(
          "some schemas were not read, because the others fill a quarter of the heap;"
              + " raise -Xmx in LOGDIFF_OPTS");
    }
    return catalog;
  }
}
