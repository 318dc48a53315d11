package org.logdiff.cli.compare.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists every place where a script drops a replica or writes a record, with the gate before it. */
class OneGateTest {
  private static final Pattern FUNCTION =
      Pattern.compile("(?ms)^(\\w+)\\(\\) \\{( [^\n]*|\n.*?^)}$");

  private final Map<String, String> bodies = new TreeMap<>();

  OneGateTest() throws IOException {
    for (FixedPart part : FixedPart.values()) {
      Matcher function = FUNCTION.matcher(part.text().replaceAll("(?m)^ *#.*", ""));
      while (function.find()) {
        bodies.merge(function.group(1), function.group(2), String::concat);
      }
    }
  }

  /** reorder and add_broker_again take no replica away, and resume_writer ends a released batch. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "(?m)^(?! *say ).*--reassignment-json-file # reassign",
        "\\breassign [\"$] # add_broker_again rebuild_batch reorder send_lists",
        "\\bsend_lists\\b # add_broker_again reassign_with_stopped_broker",
        "\\breassign_with_stopped_broker\\b # reassign",
        "\\brebuild_batch\\b # rebuild_by_reassignment",
        "\\bhave_directories_moved\\b # rebuild_on_disk",
        "\\bstart_writer (?!\\S+ may-write) # run_writer",
        "\\brun_writer (?!may-write|dry-run|gaps|new-values|confirm) # resume_writer send_lists write_rows",
        "\\bwrite_rows\\b # write_decided write_tombstones",
        "\\bwrite_rows \"\\$work/decided\" # write_decided",
        "\\$work/released # pass_gate write_tombstones",
        "\\bwrite_decided\\b # finish_keys offer_keys only_write_keys"
      })
  void onlyTheseFunctionsDropOrWrite(String call, String functions) {
    assertEquals(functions, String.join(" ", functionsWith(call)));
  }

  @ParameterizedTest
  @CsvSource({
    "rebuild_by_reassignment, gate_rebuild REASSIGN, rebuild_batch",
    "rebuild_on_disk, gate_rebuild MOVE, have_directories_moved",
    "rebuild_by_hand, gate_rebuild, by_hand_while_paused",
    "write_tombstones, pass_gate, write_rows \"$work/released\"",
    "write_decided, approve, write_rows",
    "finish_keys, ask_gate, write_decided",
    "offer_keys, ask_gate, write_decided",
    "only_write_keys, ask_gate, write_decided"
  })
  void theGateComesFirst(String function, String gate, String change) {
    String body = bodies.get(function);
    assertTrue(body.substring(0, body.indexOf(change)).contains(gate), body);
    assertFalse(
        Pattern.compile(gate + ".*[|&]").matcher(body).find(), "its refusal must end the step");
  }

  @Test
  void noOtherToolChangesRecordsAndOnlyTheGateWritesTheWritersRows() {
    for (String call :
        List.of(
            "console-producer",
            "delete-records",
            "--reset-offsets",
            "kafka-transactions abort",
            "> ?\"\\$work/(decided|routes)\"")) {
      assertEquals(Set.of(), functionsWith(call), call);
    }
  }

  private Set<String> functionsWith(String call) {
    Set<String> names = new TreeSet<>(bodies.keySet());
    names.removeIf(name -> !Pattern.compile(call).matcher(bodies.get(name)).find());
    return names;
  }
}
