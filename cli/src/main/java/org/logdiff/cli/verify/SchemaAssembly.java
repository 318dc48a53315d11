package org.logdiff.cli.verify;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes a schema self-contained. Each definition that the schema refers to in another file, as in
 * {@code shared/plan.json#/$defs/plan}, is copied into the schema's own {@code $defs}.
 */
final class SchemaAssembly {
  private static final JsonMapper MAPPER = JsonMapper.builder().build();
  private static final String DEFINITIONS = "/$defs/";

  private final UnaryOperator<String> sources;
  private final Map<String, JsonNode> files = new HashMap<>();
  private final ObjectNode copies = MAPPER.createObjectNode();

  /** For the name of each definition in the assembled schema, the file that it comes from. */
  private final Map<String, String> origins = new HashMap<>();

  private SchemaAssembly(UnaryOperator<String> sources) {
    this.sources = sources;
  }

  /**
   * Returns the text of the assembled schema.
   *
   * @param sources returns the text of a file, given its path relative to {@code docs/schema}
   */
  static String of(String fileName, UnaryOperator<String> sources) {
    return print(new SchemaAssembly(sources).assemble(fileName));
  }

  private JsonNode assemble(String fileName) {
    JsonNode schema = read(fileName);
    schema.path("$defs").propertyNames().forEach(name -> origins.put(name, fileName));
    resolveReferences(schema, fileName);
    if (!copies.isEmpty()) {
      schema.withObjectProperty("$defs").setAll(copies);
    }
    return schema;
  }

  private void resolveReferences(JsonNode node, String file) {
    if (node instanceof ObjectNode object && object.path("$ref").isString()) {
      URI target = URI.create(file).resolve(object.get("$ref").stringValue(null));
      copy(target);
      object.put("$ref", "#" + target.getFragment());
    }
    for (JsonNode child : node) {
      resolveReferences(child, file);
    }
  }

  private void copy(URI target) {
    String file = target.getPath();
    String pointer = String.valueOf(target.getFragment());
    if (!pointer.startsWith(DEFINITIONS) || read(file).at(pointer).isMissingNode()) {
      throw new IllegalStateException("there is no definition " + target);
    }
    String name = pointer.substring(DEFINITIONS.length());
    String origin = origins.putIfAbsent(name, file);
    if (origin == null) {
      JsonNode definition = read(file).at(pointer);
      copies.set(name, definition);
      resolveReferences(definition, file);
    } else if (!origin.equals(file)) {
      throw new IllegalStateException(origin + " and " + file + " both define " + name);
    }
  }

  private JsonNode read(String file) {
    if (!files.containsKey(file)) {
      files.put(file, MAPPER.readTree(sources.apply(file)));
    }
    return files.get(file);
  }

  private static String print(JsonNode schema) {
    DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
    DefaultPrettyPrinter printer =
        new DefaultPrettyPrinter(
                Separators.createDefaultInstance()
                    .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                    .withObjectEmptySeparator("")
                    .withArrayEmptySeparator(""))
            .withObjectIndenter(indenter)
            .withArrayIndenter(indenter);
    return MAPPER.writer().with(printer).writeValueAsString(schema) + "\n";
  }
}
