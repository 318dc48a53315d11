/**
 * Replaces the private names, paths and keys of a report, before the report is planned and
 * rendered.
 */
package org.logdiff.cli.output.redact;
