/** Files that carry out a plan: the two shell scripts, and the list of disputed keys. */
package org.logdiff.cli.compare.script;
