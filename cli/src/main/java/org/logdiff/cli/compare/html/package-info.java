/** A comparison as one page for a browser: self-contained, without a script. */
package org.logdiff.cli.compare.html;
