/** Decides whether each given broker was running, stopped or crashed when its files were copied. */
package org.logdiff.analysis.witness.copy;
