/** Writes slim copies of log dirs: see docs/slim-copies.md. */
package org.logdiff.analysis.collect;
