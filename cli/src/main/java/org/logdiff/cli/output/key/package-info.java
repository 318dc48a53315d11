/** Parses the keys that people type, and decides how much of a key is shown. */
package org.logdiff.cli.output.key;
