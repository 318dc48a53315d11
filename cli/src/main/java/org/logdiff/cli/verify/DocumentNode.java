package org.logdiff.cli.verify;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A node of a document and where it is.
 *
 * @param pointer a JSON pointer; empty for the document itself
 */
record DocumentNode(String pointer, JsonNode node) {
  static DocumentNode root(JsonNode document) {
    return new DocumentNode("", document);
  }

  /** The elements of an array; none if it is missing. */
  List<DocumentNode> each(String array) {
    return member(array).elements();
  }

  /** The elements of this array. */
  List<DocumentNode> elements() {
    List<DocumentNode> places = new ArrayList<>();
    for (JsonNode element : node) {
      places.add(new DocumentNode(pointer + "/" + places.size(), element));
    }
    return places;
  }

  /** A field; one of a missing node if there is none. */
  DocumentNode member(String field) {
    return new DocumentNode(pointer + "/" + field, node.path(field));
  }

  /** Empty if it is missing or null. */
  String text(String field) {
    return node.hasNonNull(field) ? node.path(field).asString("") : "";
  }

  /** Of a partition: its findings and its readers. */
  List<DocumentNode> withExhibits() {
    return Stream.concat(each("findings").stream(), each("readers").stream()).toList();
  }

  /** Of an incident document: the exhibits of all examples. */
  List<DocumentNode> exhibitsOfLosses() {
    return each("losses").stream()
        .flatMap(loss -> loss.each("examples").stream())
        .flatMap(example -> example.each("exhibits").stream())
        .toList();
  }
}
