/** One class for each reason to take an unproven transaction for committed or aborted. */
package org.logdiff.analysis.diagnosis.compare.diagnosis.outcome;
