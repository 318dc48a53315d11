/** The one summary of a comparison, which the text, HTML, Markdown and JUnit renderers lay out. */
package org.logdiff.cli.compare.summary;
