package org.logdiff.analysis.diagnosis.assess;

import java.util.AbstractList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.Finding;

/**
 * The fingerprints of the findings that a consumer group or an impact cites. In this list an
 * example stands for its {@link FurtherKeys}; {@link #listed} has those by their own fingerprints.
 */
public final class CitedFindings extends AbstractList<String> {
  private final List<String> examples;
  private final Supplier<List<String>> listed;

  public CitedFindings(List<String> examples, Supplier<List<String>> listed) {
    this.examples = List.copyOf(examples);
    this.listed = listed;
  }

  /** Some findings, with all that they stand for. */
  public static List<String> of(List<Finding> findings) {
    List<String> own = findings.stream().map(Finding::fingerprint).distinct().toList();
    List<FurtherKeys.Member> further =
        LazyList.concat(findings.stream().map(FurtherKeys::of).toList());
    return further.isEmpty() ? own : of(own, own, further);
  }

  /**
   * @param own the examples that are cited for themselves
   */
  public static List<String> of(
      List<String> examples, List<String> own, List<FurtherKeys.Member> further) {
    return new CitedFindings(
        examples,
        () ->
            LazyList.concat(
                List.of(
                    own,
                    LazyList.map(
                        LazyList.filter(further, member -> member.stored() != null),
                        member -> member.fingerprint().get()))));
  }

  /** As {@link List#copyOf}. */
  public static List<String> copyOf(List<String> fingerprints) {
    return fingerprints instanceof CitedFindings ? fingerprints : LazyList.copyOf(fingerprints);
  }

  /** The fingerprints for a report that lists each finding. */
  public static List<String> listed(List<String> fingerprints) {
    return fingerprints instanceof CitedFindings cited ? cited.listed.get() : fingerprints;
  }

  public static List<String> map(List<String> fingerprints, UnaryOperator<String> change) {
    return new CitedFindings(
        LazyList.map(fingerprints, change), () -> LazyList.map(listed(fingerprints), change));
  }

  @Override
  public String get(int index) {
    return examples.get(index);
  }

  @Override
  public int size() {
    return examples.size();
  }
}
