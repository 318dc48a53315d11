package org.logdiff.analysis.command.export;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What a save has written, and what it could not. It is filled while the save runs. */
public final class SaveReport {
  private final List<Saved> saved = new ArrayList<>();
  private final Set<String> remarks = new LinkedHashSet<>();
  private final Set<String> omissions = new LinkedHashSet<>();

  /**
   * @param name of a file or directory in the folder
   */
  public record Saved(String name, long records) {}

  void add(String name, long records) {
    saved.add(new Saved(name, records));
  }

  /** Adds a sentence that does not make the save incomplete. */
  public void remark(String sentence) {
    remarks.add(sentence);
  }

  /** Adds a sentence about records that exist, or may exist, and are not saved. */
  public void omit(String sentence) {
    omissions.add(sentence);
  }

  public List<Saved> saved() {
    return List.copyOf(saved);
  }

  public List<String> remarks() {
    return List.copyOf(remarks);
  }

  public List<String> omissions() {
    return List.copyOf(omissions);
  }
}
