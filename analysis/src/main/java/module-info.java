/** Judgement: transactions, alignment and comparison of replicas, findings. */
module org.logdiff.analysis {
  requires transitive org.logdiff.format;
  requires com.dynatrace.hash4j;
  requires com.fasterxml.jackson.databind;
  requires org.yaml.snakeyaml;

  exports org.logdiff.analysis;
  exports org.logdiff.analysis.check;
  exports org.logdiff.analysis.cleaner;
  exports org.logdiff.analysis.config;
  exports org.logdiff.analysis.inspect;
  exports org.logdiff.analysis.report;
  exports org.logdiff.analysis.transaction.listing;
  exports org.logdiff.analysis.witness;

  // The records in the manifests of fetched and of slim copies.
  opens org.logdiff.analysis.assess to
      com.fasterxml.jackson.databind;
  opens org.logdiff.analysis.fetched to
      com.fasterxml.jackson.databind;
  opens org.logdiff.analysis.replica.select to
      com.fasterxml.jackson.databind;
  opens org.logdiff.analysis.replica.slim to
      com.fasterxml.jackson.databind;
  opens org.logdiff.analysis.check.start to
      com.fasterxml.jackson.databind;
}
