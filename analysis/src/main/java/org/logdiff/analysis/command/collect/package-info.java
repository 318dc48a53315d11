/** Writes slim copies of log dirs: see docs/reference/slim-copies.md. */
package org.logdiff.analysis.command.collect;
