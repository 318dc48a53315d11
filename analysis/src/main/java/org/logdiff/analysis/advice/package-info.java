/** Joins the commands' reports to the planner. */
package org.logdiff.analysis.advice;
