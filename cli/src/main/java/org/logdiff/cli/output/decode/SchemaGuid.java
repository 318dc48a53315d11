package org.logdiff.cli.output.decode;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/**
 * The GUID of a registered schema. The topic {@code _schemas} does not store it: it is the MD5 of
 * the schema's parts, as in Confluent's {@code Schema.getGuid} and {@code SchemaValue} (8.x).
 */
final class SchemaGuid {
  private static final List<String> RULE_LISTS =
      List.of("migrationRules", "domainRules", "encodingRules");

  private static final List<String> RULE_FIELDS =
      List.of(
          "name",
          "doc",
          "kind",
          "mode",
          "type",
          "tags",
          "params",
          "expr",
          "onSuccess",
          "onFailure");

  private final MessageDigest md5;

  private SchemaGuid() {
    try {
      md5 = MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // every JDK has it
    }
  }

  /**
   * @param entry a value of {@code _schemas}, or an answer of the registry's REST API
   * @throws IllegalArgumentException if the entry states a malformed GUID or MD5
   */
  static UUID of(JsonNode entry) {
    if (entry.path("guid").isString()) {
      return UUID.fromString(entry.get("guid").asString(""));
    }
    // The registry stores the MD5 if it has encrypted some of the metadata that went into it.
    byte[] hash =
        entry.path("md5").isString()
            ? Base64.getDecoder().decode(entry.get("md5").asString(""))
            : new SchemaGuid().hash(entry);
    if (hash.length != 2 * Long.BYTES) {
      throw new IllegalArgumentException("an MD5 has 16 bytes");
    }
    ByteBuffer bytes = ByteBuffer.wrap(hash);
    return new UUID(bytes.getLong(), bytes.getLong());
  }

  private byte[] hash(JsonNode entry) {
    add(entry.path("schema"));
    for (JsonNode reference : entry.path("references")) {
      add(reference.path("name"));
      add(reference.path("subject"));
      md5.update(
          ByteBuffer.allocate(Integer.BYTES).putInt(reference.path("version").asInt(0)).array());
    }
    if (entry.hasNonNull("metadata")) {
      md5.update((byte) 1);
      List.of("tags", "properties", "sensitive")
          .forEach(name -> add(entry.get("metadata").path(name)));
    }
    if (entry.hasNonNull("ruleSet")) {
      md5.update((byte) 1);
      RULE_LISTS.forEach(name -> entry.get("ruleSet").path(name).forEach(this::addRule));
      add(entry.get("ruleSet").path("enableAt"));
    }
    return md5.digest();
  }

  private void addRule(JsonNode rule) {
    RULE_FIELDS.forEach(name -> add(rule.path(name)));
    if (rule.path("disabled").asBoolean(false)) {
      md5.update((byte) 1);
    }
  }

  /** The registry writes its maps and sets in the sorted order in which it hashes them. */
  private void add(JsonNode node) {
    if (node.isString()) {
      md5.update(node.asString("").getBytes(StandardCharsets.UTF_8));
    } else if (node.isArray()) {
      node.forEach(this::add);
    } else {
      node.properties()
          .forEach(field -> {
            md5.update(field.getKey().getBytes(StandardCharsets.UTF_8));
            add(field.getValue());
          });
    }
  }
}
