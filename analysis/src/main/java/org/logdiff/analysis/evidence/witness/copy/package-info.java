/** Decides whether each given broker was running, stopped or crashed when its files were copied. */
package org.logdiff.analysis.evidence.witness.copy;
