package org.logdiff.cli.verify;

import java.util.List;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.json.ToolJson;

/** What has become of a document when it was checked, as data for programs. */
public record VerificationJson(
    String schema,
    ToolJson tool,
    boolean holds,
    List<ProblemJson> problems,
    List<ProblemJson> notChecked,
    List<ProblemJson> judgedDifferently,
    int exhibits,
    int exhibitsInDocument,
    int exhibitsInFiles,
    int files,
    int filesInManifest,
    int findings,
    Integer findingsReproduced,
    String outcome,
    List<String> notes) {
  /** Changes when a reader of the old shape would misunderstand the new one. */
  private static final String SCHEMA = "logdiff-verification/1";

  public static VerificationJson of(Verification verification, ToolJson tool) {
    return new VerificationJson(
        SCHEMA,
        tool,
        /* holds= */ verification.problems().isEmpty(),
        /* problems= */ verification.problems().stream().map(ProblemJson::of).toList(),
        /* notChecked= */ verification.notChecked().stream().map(ProblemJson::of).toList(),
        /* judgedDifferently= */ verification.judgedDifferently().stream()
            .map(ProblemJson::of)
            .toList(),
        verification.exhibits(),
        verification.exhibitsInDocument(),
        verification.exhibitsInFiles(),
        verification.files(),
        verification.filesInManifest(),
        verification.findings(),
        verification.findingsReproduced(),
        /* outcome= */ Names.hyphenated(verification.outcome()),
        verification.notes());
  }

  /** Something that does not hold, or could not be checked. */
  record ProblemJson(String where, String what) {
    static ProblemJson of(Problem problem) {
      return new ProblemJson(problem.where(), problem.what());
    }
  }
}
