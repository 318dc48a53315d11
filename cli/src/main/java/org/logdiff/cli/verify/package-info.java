/**
 * The command {@code verify-evidence}. It makes the report again from its {@code ReportRecipe}, and
 * {@code Differences} compares the two documents.
 */
package org.logdiff.cli.verify;
