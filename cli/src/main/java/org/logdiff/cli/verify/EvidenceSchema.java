package org.logdiff.cli.verify;

import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.util.List;
import org.logdiff.cli.compare.json.IncidentJson;
import tools.jackson.databind.JsonNode;

/** Holds documents against JSON Schemas, in doubt against that of evidence. */
final class EvidenceSchema {
  private static final Schema EVIDENCE =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
          .getSchema(PublishedSchema.EVIDENCE.text());

  private EvidenceSchema() {}

  /** What is wrong with a document's shape, each with its place; empty if nothing. */
  static List<Problem> problems(JsonNode document) {
    return problems(
        document,
        isIncident(document)
            ? SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(PublishedSchema.INCIDENT.text())
            : EVIDENCE);
  }

  static boolean isIncident(JsonNode document) {
    return IncidentJson.SCHEMA.equals(document.path("schema").stringValue(null));
  }

  /** By another schema. */
  static List<Problem> problems(JsonNode document, JsonNode schema) {
    return problems(
        document,
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(schema));
  }

  private static List<Problem> problems(JsonNode document, Schema schema) {
    return schema.validate(document).stream().map(EvidenceSchema::problem).toList();
  }

  private static Problem problem(Error error) {
    return new Problem(error.getInstanceLocation().toString(), error.getMessage());
  }
}
