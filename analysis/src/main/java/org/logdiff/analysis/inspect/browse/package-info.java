/** Sums up the items of an inspection, and finds the outcomes of the transactions that it shows. */
package org.logdiff.analysis.inspect.browse;
