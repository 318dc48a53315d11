/** Makes the exhibits, the places in a replica's files that a finding cites. */
package org.logdiff.analysis.evidence.replica.finding;
