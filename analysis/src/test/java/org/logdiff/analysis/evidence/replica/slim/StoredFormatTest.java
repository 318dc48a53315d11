package org.logdiff.analysis.evidence.replica.slim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.check.CheckMapping;
import org.logdiff.analysis.diagnosis.check.account.Location;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.diagnosis.check.start.LoadedLog;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.NotExamined;

/** Holds the names that slim copies store: those of fields, and those of enum constants. */
class StoredFormatTest {
  private static final List<Class<? extends Enum<?>>> ENUMS =
      List.of(
          Confidence.class,
          Effect.Kind.class,
          FindingKind.class,
          Hazard.Cause.class,
          Invariant.class,
          LifeEvent.class,
          LoadedLog.Fate.class,
          LoadedLog.Use.class,
          Location.class,
          NotExamined.Cause.class,
          Reason.class);

  @Test
  void everyStoredNameIsStillKnown() throws IOException {
    assertEquals(
        "",
        lacking(recorded(), current()),
        "Stored copies have these. Keep them, or let the mapping accept the old names.");
  }

  @Test
  void everyNewNameIsRecorded() throws IOException {
    assertEquals("", lacking(current(), recorded()), "Add these lines to stored-names.txt.");
  }

  private static String lacking(Set<String> all, Set<String> others) {
    return all.stream().filter(line -> !others.contains(line)).collect(Collectors.joining("\n"));
  }

  private static Set<String> recorded() throws IOException {
    try (InputStream in = StoredFormatTest.class.getResourceAsStream("stored-names.txt")) {
      return new TreeSet<>(new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
    }
  }

  /** The facts that a finding with the given stored fact has after it was read and stored again. */
  private static List<String> storedAgain(String fact) {
    Stored.Finding finding =
        new Stored.Finding(
            "TORN_TAIL",
            "f",
            "OBSERVED",
            null,
            null,
            List.of(),
            null,
            "s",
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            null,
            new Stored.Detail(null, List.of(fact), null, null, null, null));
    Stored.Check check = new Stored.Check(Map.of("/d", List.of(finding)), Map.of(), List.of());
    return CheckMapping.stored(CheckMapping.restored(check))
        .logDirs()
        .get("/d")
        .get(0)
        .detail()
        .facts();
  }

  private static Set<String> current() throws IOException {
    Set<String> lines = new TreeSet<>();
    for (String line : recorded()) {
      if (line.startsWith("fact ")) {
        lines.add("fact " + String.join(" ", storedAgain(line.substring("fact ".length()))));
      }
    }
    List.of(SlimManifest.class, Stored.Check.class, Stored.Start.class)
        .forEach(root -> addFields(root, lines));
    for (Class<? extends Enum<?>> type : ENUMS) {
      for (Enum<?> constant : type.getEnumConstants()) {
        lines.add(nameOf(type) + " " + constant.name());
      }
    }
    return lines;
  }

  private static void addFields(Type type, Set<String> lines) {
    if (type instanceof ParameterizedType generic) {
      List.of(generic.getActualTypeArguments()).forEach(each -> addFields(each, lines));
    } else if (type instanceof Class<?> plain && plain.isRecord()) {
      for (RecordComponent field : plain.getRecordComponents()) {
        lines.add(nameOf(plain) + " " + field.getName() + ": " + nameOf(field.getGenericType()));
        addFields(field.getGenericType(), lines);
      }
    }
  }

  private static String nameOf(Type type) {
    return type.getTypeName().replaceAll("[a-z]+\\.", "").replace('$', '.');
  }
}
