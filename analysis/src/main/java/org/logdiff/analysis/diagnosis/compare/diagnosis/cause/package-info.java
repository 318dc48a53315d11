/** One class for each cause of a differing key. {@code KnownCauses} lists them. */
package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;
