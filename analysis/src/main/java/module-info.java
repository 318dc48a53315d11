/** Judgement: transactions, alignment and comparison of replicas, findings. */
module org.logdiff.analysis {
  requires transitive org.logdiff.format;
  requires com.dynatrace.hash4j;
  requires tools.jackson.databind;
  requires org.yaml.snakeyaml;

  exports org.logdiff.analysis;
  exports org.logdiff.analysis.check;
  exports org.logdiff.analysis.diagnosis.cleaner;
  exports org.logdiff.analysis.evidence.config;
  exports org.logdiff.analysis.inspect;
  exports org.logdiff.analysis.report;
  exports org.logdiff.analysis.transaction.listing;
  exports org.logdiff.analysis.evidence.witness;

  // The stored records of fetched and of slim copies.
  opens org.logdiff.analysis.evidence.fetched to
      tools.jackson.databind;
  opens org.logdiff.analysis.evidence.replica.slim to
      tools.jackson.databind;
}
