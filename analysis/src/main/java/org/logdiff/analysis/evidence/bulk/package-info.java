/** Keeps the lists that grow with the number of lost keys outside the heap. */
package org.logdiff.analysis.evidence.bulk;
