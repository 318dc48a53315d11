/** Lets the commands search records by their headers and by their decoded text. */
package org.logdiff.analysis.inspect.search;
