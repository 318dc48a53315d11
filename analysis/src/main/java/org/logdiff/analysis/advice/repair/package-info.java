/**
 * Saves the disputed keys, and decides what a repair may do with them. Every rebuild and write of a
 * script passes {@link org.logdiff.analysis.advice.repair.Gate}.
 */
package org.logdiff.analysis.advice.repair;
