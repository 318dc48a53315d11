package org.logdiff.cli.output.decode;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.live.NothingFetchedException;

/** Looks schemas up in each source in turn, and reads a source when it is first asked. */
final class KnownSchemas implements SchemaReferences {
  private final EvidenceView view;
  private final GivenSchemas given;
  private final SchemaSources sources;
  private final Consumer<String> warnings;

  private EvidenceSurvey survey;
  private SchemasById inEvidence;
  private SchemasById inCluster;
  private String fetchFailure;

  KnownSchemas(
      EvidenceView view, GivenSchemas given, SchemaSources sources, Consumer<String> warnings) {
    this.view = view;
    this.sources = sources;
    this.warnings = warnings;
    this.given = given;
    checked(given.catalog());
  }

  /** Those of the registry's topic, in the evidence or else in the cluster. */
  List<SchemasById.Entry> registered(SchemaId id, boolean mayFetch) {
    return mayFetch ? registered(catalog -> catalog.withId(id)) : inEvidence().withId(id);
  }

  private <T> List<T> registered(Function<SchemasById, List<T>> lookUp) {
    List<T> found = lookUp.apply(inEvidence());
    return found.isEmpty() ? lookUp.apply(inCluster()) : found;
  }

  @Override
  public StoredSchema resolve(StoredSchema.Reference reference) throws UndecodableException {
    List<StoredSchema> found = given.catalog().referenced(reference);
    if (found.isEmpty()) {
      found = registered(catalog -> catalog.referenced(reference));
    } else {
      given.noteUse();
    }
    if (found.size() == 1) {
      return found.get(0);
    }
    boolean isReplaced =
        given.catalog().has(reference.version())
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

  /** A clause that says why {@code _schemas} was not read; empty if it was, or was given. */
  synchronized Optional<String> missingSource() {
    if (fetchFailure != null) {
      return Optional.of("_schemas could not be read from the cluster: " + fetchFailure);
    }
    return given.catalog().isEmpty()
            && survey().schemaReplicas().isEmpty()
            && sources.cluster().isEmpty()
        ? Optional.of("the directories have no partition of _schemas")
        : Optional.empty();
  }

  /** Reads every replica, because one may be behind or damaged. */
  private synchronized SchemasById inEvidence() {
    if (inEvidence == null) {
      inEvidence =
          checked(SchemaTopic.read(view, survey().schemaReplicas(), new SchemasById(), warnings));
    }
    return inEvidence;
  }

  /** A failure is only reported later, if a record turns out to need a schema. */
  private synchronized SchemasById inCluster() {
    if (inCluster == null) {
      inCluster = new SchemasById();
      try {
        if (sources.cluster().isPresent()) {
          inCluster = checked(FetchedSchemas.read(view, sources.cluster().get().get(), warnings));
        }
      } catch (NothingFetchedException e) {
        fetchFailure = e.why();
      } catch (IOException e) {
        fetchFailure = OutputFile.reason(e);
      }
    }
    return inCluster;
  }

  private SchemasById checked(SchemasById catalog) {
    if (catalog.isFull()) {
      warnings.accept(
          "some schemas were not read, because the others fill a quarter of the heap;"
              + " raise -Xmx in LOGDIFF_OPTS");
    }
    return catalog;
  }
}
