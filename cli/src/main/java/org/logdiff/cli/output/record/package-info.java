/** The forms in which records are written for other programs. */
package org.logdiff.cli.output.record;
