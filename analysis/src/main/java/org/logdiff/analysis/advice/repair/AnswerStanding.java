package org.logdiff.analysis.advice.repair;

/** What the checks have shown of an answer that they did not refuse. The best comes first. */
public enum AnswerStanding {
  CHECKED,
  /** There are too few controls, and nothing speaks against the answer. */
  UNCHECKED,
  /** Something suggests a mistake, so a person has to approve the answer. */
  DOUBTED
}
