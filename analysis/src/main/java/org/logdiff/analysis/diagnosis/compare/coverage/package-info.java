/** Which replicas count in a comparison, and which are missing. */
package org.logdiff.analysis.diagnosis.compare.coverage;
