package org.logdiff.cli.verify;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.logdiff.cli.command.ExitStatus;

/**
 * What has become of a document when it was checked.
 *
 * @param problems what does not hold
 * @param notChecked what could not be checked
 * @param judgedDifferently where this build judges differently than the one that wrote the document
 * @param notes what the result rests on besides the files, in sentences
 * @param isOfThisBuild whether the build that checks the document has also written it
 * @param exhibitsInDocument exhibits whose bytes are in the document and agree with the rest of it
 * @param exhibitsInFiles exhibits that lie in the files as the document says
 * @param exhibits how many there are
 * @param filesInManifest files whose SHA-256 is as the document says
 * @param files how many have a SHA-256
 * @param findingsReproduced findings that the comparison finds again; null if it was not run
 * @param findings how many there are
 */
public record Verification(
    List<Problem> problems,
    List<Problem> notChecked,
    List<Problem> judgedDifferently,
    List<String> notes,
    boolean isOfThisBuild,
    int exhibitsInDocument,
    int exhibitsInFiles,
    int exhibits,
    int filesInManifest,
    int files,
    Integer findingsReproduced,
    int findings) {
  public Verification {
    problems = List.copyOf(problems);
    notChecked = List.copyOf(notChecked);
    judgedDifferently = List.copyOf(judgedDifferently);
    notes = List.copyOf(notes);
  }

  /** The same with the name of the document before each place in it. */
  Verification in(String document) {
    UnaryOperator<List<Problem>> named =
        all ->
            all.stream()
                .map(each -> new Problem((document + " " + each.where()).strip(), each.what()))
                .toList();
    return new Verification(
        named.apply(problems),
        named.apply(notChecked),
        named.apply(judgedDifferently),
        notes,
        isOfThisBuild,
        exhibitsInDocument,
        exhibitsInFiles,
        exhibits,
        filesInManifest,
        files,
        findingsReproduced,
        findings);
  }

  /** Of two documents together. */
  Verification and(Verification other) {
    return new Verification(
        both(problems, other.problems),
        both(notChecked, other.notChecked),
        both(judgedDifferently, other.judgedDifferently),
        both(notes, other.notes),
        isOfThisBuild && other.isOfThisBuild,
        exhibitsInDocument + other.exhibitsInDocument,
        exhibitsInFiles + other.exhibitsInFiles,
        exhibits + other.exhibits,
        filesInManifest + other.filesInManifest,
        files + other.files,
        findingsReproduced == null || other.findingsReproduced == null
            ? null
            : Integer.valueOf(findingsReproduced + other.findingsReproduced),
        findings + other.findings);
  }

  private static <T> List<T> both(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }

  /** The answer. Of several that apply, the first counts. */
  enum Outcome {
    FAILED(ExitStatus.ERROR_FOUND),
    INCOMPLETE(ExitStatus.NOT_DONE),
    JUDGED_DIFFERENTLY(ExitStatus.UNDETERMINED),
    CONSISTENT_IN_ITSELF(ExitStatus.CLEAN),
    VERIFIED_WITHOUT_WORDING(ExitStatus.CLEAN),
    VERIFIED(ExitStatus.CLEAN);

    private final ExitStatus status;

    Outcome(ExitStatus status) {
      this.status = status;
    }

    ExitStatus status() {
      return status;
    }
  }

  Outcome outcome() {
    if (!problems.isEmpty()) {
      return Outcome.FAILED;
    } else if (!notChecked.isEmpty()) {
      return Outcome.INCOMPLETE;
    } else if (!judgedDifferently.isEmpty()) {
      return Outcome.JUDGED_DIFFERENTLY;
    } else if (findingsReproduced == null) {
      return Outcome.CONSISTENT_IN_ITSELF;
    }
    return isOfThisBuild ? Outcome.VERIFIED : Outcome.VERIFIED_WITHOUT_WORDING;
  }
}
