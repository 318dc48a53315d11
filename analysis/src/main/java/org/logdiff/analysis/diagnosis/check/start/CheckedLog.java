package org.logdiff.analysis.diagnosis.check.start;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.invariant.Contradiction;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;

/**
 * What the check of one log has found.
 *
 * @param openTransactions those that begin below the log start or have no leader, if it is unknown
 *     whether they will end
 * @param contradiction between the log and the transaction coordinator
 * @param failures what could not be read
 */
public record CheckedLog(
    List<Finding> findings,
    List<NotExamined> notes,
    List<NotExamined> openTransactions,
    Optional<Contradiction> contradiction,
    List<String> failures) {}
