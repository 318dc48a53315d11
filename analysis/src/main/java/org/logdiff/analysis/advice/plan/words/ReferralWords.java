package org.logdiff.analysis.advice.plan.words;

/** The words for faults whose repair is left to the plan of another command. */
record ReferralWords(Subject subject) {
  private static final String ABOUT_START =
      "It only simulates the start, and prints the steps for the cause that it finds.";

  Advice advice() {
    String broker = subject.broker();
    if (!subject.findings().stream().allMatch(each -> each.detail().files().isOutsideQuestion())) {
      return new AdviceBuilder("Run logdiff start on " + broker + ", and follow its plan")
          .say(ABOUT_START)
          .build();
    }
    return new AdviceBuilder(
            "For the other partitions, run logdiff check without -p and -t before the next start of "
                + broker)
        .inShort(
            "Run logdiff check without -p and -t, for the other partitions",
            "Do that before the next start of " + broker + ".")
        .say(
            "Some findings are about directories of partitions that you did not select. That run prints their steps.")
        .build();
  }
}
