/** The parts that the HTML pages share. {@code HtmlWriter} escapes all text that it writes. */
package org.logdiff.cli.output.html;
