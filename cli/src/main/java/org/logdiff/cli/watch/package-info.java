/** {@code logdiff watch}: schedules observations and comparisons, and serves their results. */
package org.logdiff.cli.watch;
