/**
 * What to do, as data: one plan for a whole run. Nothing here holds a sentence or opens a file; the
 * words and commands are in {@code plan.words}.
 */
package org.logdiff.analysis.advice.plan;
