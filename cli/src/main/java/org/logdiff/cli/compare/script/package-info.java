/** The scripts: a plan as named fields, below a few lines that start logdiff-repair. */
package org.logdiff.cli.compare.script;
