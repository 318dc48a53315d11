package org.logdiff.cli.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class SchemaAssemblyTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private static JsonNode assembled(String schema) throws IOException {
    Map<String, String> files =
        Map.of(
            "main.json",
            schema,
            "shared/a.json",
            "{'$defs': {'tree': {'items': {'$ref': '#/$defs/tree'}, 'not': {'$ref': 'b.json#/$defs/leaf'}}}}",
            "shared/b.json",
            "{'$defs': {'leaf': {'type': 'string'}, 'unused': {}}}");
    return MAPPER.readTree(
        SchemaAssembly.of("main.json", name -> files.get(name).replace('\'', '"')));
  }

  @Test
  void copiesTheDefinitionsThatAreUsedAndNoOthers() throws IOException {
    assertEquals(
        MAPPER.readTree(
            """
            {"$ref": "#/$defs/own",
             "$defs": {
               "own": {"$ref": "#/$defs/tree"},
               "tree": {"items": {"$ref": "#/$defs/tree"}, "not": {"$ref": "#/$defs/leaf"}},
               "leaf": {"type": "string"}}}
            """),
        assembled(
            "{'$ref': '#/$defs/own', '$defs': {'own': {'$ref': 'shared/a.json#/$defs/tree'}}}"));
  }

  @Test
  void refusesTwoDefinitionsWithOneName() {
    assertEquals(
        "main.json and shared/b.json both define leaf",
        assertThrows(
                IllegalStateException.class,
                () -> assembled("{'$ref': 'shared/a.json#/$defs/tree', '$defs': {'leaf': {}}}"))
            .getMessage());
  }

  @Test
  void refusesAReferenceToNothing() {
    assertEquals(
        "there is no definition shared/b.json#/$defs/root",
        assertThrows(
                IllegalStateException.class,
                () -> assembled("{'$ref': 'shared/b.json#/$defs/root'}"))
            .getMessage());
  }
}
