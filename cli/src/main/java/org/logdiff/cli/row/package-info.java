/** Records as the lines that a script carries, and that logdiff-repair's writer reads. */
package org.logdiff.cli.row;
