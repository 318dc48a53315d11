/**
 * How fast logdiff is, beside other programs on the same files: {@link
 * org.logdiff.benchmark.Benchmark} is the program, docs/internals/performance.md has the results.
 */
package org.logdiff.benchmark;
